package card

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
)

const (
	rowHeight     = 34
	maxExtraRows  = 2   // of a long value
	maxValueRunes = 450 // more than its rows have room for
)

func hasVariables(n scene.Node) bool { return len(n.Places) > 0 && n.Places[0].Tree != nil }

// drawVariableCards draws the first nodes of an opened file side by side, and returns the y below them.
func (p *pen) drawVariableCards(top int, s *engine.Scenario, nodes []scene.Node) int {
	const height, head = 440, 48
	nodes = slices.DeleteFunc(slices.Clone(nodes), func(n scene.Node) bool { return n.Size == scene.Outside })
	nodes = nodes[:min(len(nodes), maxNodes)]
	for i, n := range nodes {
		each := (width - 2*margin + 2*gap) / len(nodes)
		card := box{margin + i*each, top, each - 2*gap, height}
		p.fill(card, radius, paper)
		p.drawLine(card.x+2*gap, top+gap, card.width-4*gap, style{bold, 22, ink}, cmp.Or(n.Title, s.TitleOf(n.Key)))
		p.drawVariables(card.x+2*gap, top+head, card.width-4*gap, top+height-gap, n.Places)
	}
	return top + height
}

// drawVariables draws the places of an opened file. If not all fit, the essential ones
// stay, and the last row counts the others.
func (p *pen) drawVariables(x, y, width, bottom int, places []scene.Place) {
	shown := slices.DeleteFunc(slices.Clone(places), func(place scene.Place) bool { return place.Tree == nil })
	if rows := (bottom - y) / rowHeight; len(shown) > rows {
		for i := len(shown) - 1; i >= 0 && len(shown) >= rows; i-- {
			if !shown[i].Essential {
				shown = slices.Delete(shown, i, i+1)
			}
		}
		shown = shown[:min(len(shown), rows-1)]
		p.drawLine(x, y+len(shown)*rowHeight+6, width, style{regular, smallest, dim}, fmt.Sprintf("%d more", len(places)-len(shown)))
	}
	spare := (bottom-y)/rowHeight - min(len(shown)+1, len(places))
	for _, place := range shown {
		extra := p.drawVariable(x, y, width, min(spare, maxExtraRows), place)
		y, spare = y+(1+extra)*rowHeight, spare-extra
	}
}

// drawVariable draws a name and its value, and returns how many of the spare rows a long one took.
func (p *pen) drawVariable(x, y, width, spare int, place scene.Place) int {
	small, large := style{regular, smallest, dim}, style{bold, 19, ink}
	name := min(p.measure(small, place.Title), width*3/5)
	value, room := []rune(treeText(*place.Tree)), width-name-gap
	lines := p.wrap(room, spare+1, large, string(value[:min(len(value), maxValueRunes)]))
	extra := max(0, len(lines)-1)
	if place.Tree.Change != scene.Unchanged {
		p.fill(box{x - gap, y + 1, width + 2*gap, (1+extra)*rowHeight - 2}, radius, memoryFill)
	}
	p.drawLine(x, y+6, name, small, place.Title)
	for i, text := range lines {
		p.drawLine(x+name+gap, y+4+i*rowHeight, room, large, text)
	}
	return extra
}

// treeText returns a value in one line, without the members that the step has removed.
func treeText(t scene.Tree) string {
	if len(t.Members) == 0 || t.Folds && t.Text != "" {
		return cmp.Or(t.Text, "empty")
	}
	var members []string
	for _, m := range t.Members {
		if m.Change == scene.Removed {
			continue
		}
		if m.Skipped > 0 {
			members = append(members, "…")
		}
		if t.Layout == scene.Fields || t.Layout == scene.Pairs {
			members = append(members, m.Key+": "+treeText(m))
		} else {
			members = append(members, treeText(m))
		}
	}
	if t.More > 0 {
		members = append(members, "…")
	}
	if len(members) == 0 {
		return "empty"
	}
	if t.Layout == scene.Group {
		return "{" + strings.Join(members, ", ") + "}"
	}
	return "[" + strings.Join(members, ", ") + "]"
}
