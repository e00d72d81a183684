package pictureview

import (
	"slices"

	"interleave/engine/scene"
	"interleave/engine/scene/nested"
	"interleave/engine/sentences"
)

const (
	rowHeight        = 34
	maxValueLines    = 3
	maxCardVariables = 6 // unless more are changed, are read by the property, or differ between the nodes
	nodesInFullRow   = 3 // cards in a row, if there are more than usualNodes
)

func hasVariables(n scene.Node) bool { return len(n.Places) > 0 && n.Places[0].Tree != nil }

// drawFile draws the state of an opened file: its aligned rows, a card for each process with its other variables,
// the shared ones, and what the step changes. It returns the y below them.
func (p *pen) drawFile(y int, s subject) int {
	var outline, processes, shared []scene.Node
	if s.diagram.Scene.Outline != nil {
		outline = s.diagram.Scene.Outline()
	}
	for _, n := range outline {
		if n.Size == scene.Wide {
			shared = append(shared, n)
		} else if len(n.Places) > 0 {
			processes = append(processes, n)
		}
	}
	processes, omitted := s.chooseNodes(processes)
	s.differing = differingVariables(processes)
	y, aligned := p.drawAligned(y, s, slices.Concat(processes, shared))
	inRow := usualNodes
	if len(processes) > usualNodes {
		inRow = nodesInFullRow
	}
	for row := range slices.Chunk(withoutAligned(processes, aligned), inRow) {
		y = p.drawVariableCards(y, s, row)
	}
	y = p.drawVariableCards(y, s, withoutAligned(shared, aligned))
	y = p.drawNote(y, s.describeOmitted(omitted))
	return p.drawEdits(y+gap, s.diagram.Scene.Edits)
}

// withoutAligned returns the nodes without the variables that the columns already show. It drops a node that has no
// variables left.
func withoutAligned(nodes []scene.Node, columns []nested.AlignedColumn) (rest []scene.Node) {
	for _, n := range nodes {
		n.Places = slices.DeleteFunc(slices.Clone(n.Places), func(place scene.Place) bool {
			return place.Tree == nil || slices.ContainsFunc(columns, func(c nested.AlignedColumn) bool { return c.Path == place.Title })
		})
		if len(n.Places) > 0 {
			rest = append(rest, n)
		}
	}
	return rest
}

// drawVariableCards draws nodes side by side, and returns the y below them.
func (p *pen) drawVariableCards(top int, s subject, nodes []scene.Node) int {
	if len(nodes) == 0 {
		return top
	}
	each := (cardWidth - 2*margin + gap) / len(nodes)
	bottom := top
	ruler := *p
	ruler.img = nil
	for _, n := range nodes {
		bottom = max(bottom, ruler.drawVariables(0, top, each-5*gap, s, n)+gap)
	}
	for i, n := range nodes {
		p.fill(box{margin + i*each, top, each - gap, bottom - top}, radius, paper)
		p.drawVariables(margin+i*each+2*gap, top, each-5*gap, s, n)
	}
	return bottom + gap
}

// drawVariables draws the name of a node and its variables, and returns the y below them. The last row counts
// those that are left out.
func (p *pen) drawVariables(x, y, width int, s subject, n scene.Node) int {
	p.drawLine(x, y+gap, width, style{bold, 22, ink}, s.nameOf(n))
	y += rowHeight + gap
	matters := func(place scene.Place) bool { return s.isDeciding(place) || s.differing[place.Title] }
	shown := keepFlagged(n.Places, maxCardVariables, matters)
	shown = keepFlagged(shown, 2*maxCardVariables, s.isDeciding)
	shown = shown[:min(len(shown), 2*maxCardVariables)]
	for _, place := range shown {
		y = p.drawVariable(x, y, width, place)
	}
	if more := len(n.Places) - len(shown); more > 0 {
		y = p.drawParagraph(x, y+4, width, 1, style{regular, smallest, dim}, sentences.Count(more, "more variable", "more variables"))
	}
	return y
}

// isDeciding reports whether the step changes a variable, or the violated property reads it.
func (s subject) isDeciding(place scene.Place) bool {
	return place.Tree.Change != nested.Unchanged || slices.Contains(s.readVariables(), place.Tree.Key)
}

// differingVariables returns the set of the variables that do not have the same value in all nodes.
func differingVariables(nodes []scene.Node) map[string]bool {
	differs := map[string]bool{}
	seen := map[string]string{}
	for _, n := range nodes {
		for _, place := range n.Places {
			if text, ok := seen[place.Title]; ok && text != place.Tree.Text {
				differs[place.Title] = true
			}
			seen[place.Title] = place.Tree.Text
		}
	}
	return differs
}

// drawVariable draws a name and its value, and returns the y below them. A long value begins under its name.
func (p *pen) drawVariable(x, y, width int, place scene.Place) int {
	small := style{regular, smallest, dim}
	large := style{bold, 18, ink}
	value := place.Tree.Text
	indent := p.measure(small, place.Title) + gap
	top := y + 4
	if indent+p.measure(large, value) > width {
		indent = 0
		top += small.lineHeight()
	}
	lines := p.wrap(width-indent, maxValueLines, large, value)
	bottom := top + len(lines)*large.lineHeight() + 5
	if place.Tree.Change != nested.Unchanged {
		p.fill(box{x - gap, y + 1, width + 2*gap, bottom - y - 2}, radius, memoryFill)
	}
	p.drawLine(x, y+5, width, small, place.Title)
	p.drawParagraph(x+indent, top, width-indent, maxValueLines, large, value)
	return bottom
}
