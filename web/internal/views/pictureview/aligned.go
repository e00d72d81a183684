package pictureview

import (
	"slices"
	"strings"

	"interleave/engine/scene"
	"interleave/engine/scene/nested"
	"interleave/engine/sentences"
)

// maxAlignedRows bounds the rows of all aligned columns together. The first column is drawn in any case.
const maxAlignedRows = 14

// drawAligned draws the aligned columns, which compare the processes of a trace. It stops before the column that
// would exceed maxAlignedRows. It returns the y below the drawing, and the columns that it has drawn.
func (p *pen) drawAligned(y int, s subject, nodes []scene.Node) (int, []nested.AlignedColumn) {
	all := s.diagram.Scene.Aligned
	rows := 0
	for i, column := range all {
		holders := slices.DeleteFunc(slices.Clone(nodes), func(n scene.Node) bool { return column.Rows[n.Key] == nil })
		rows += len(holders)
		if i > 0 && rows > maxAlignedRows {
			return y, all[:i]
		}
		y = p.drawAlignedColumn(y, s, column, holders) + gap
	}
	return y, all
}

func (p *pen) drawAlignedColumn(y int, s subject, column nested.AlignedColumn, nodes []scene.Node) int {
	sign := s.diagram.AlignedSign(column)
	used := p.drawLine(placesLeft, y, placesWidth/2, style{bold, 18, ink}, column.Path) + gap
	signStyle := style{regular, smallest, violet}
	if column.Relation == nested.Same {
		signStyle = style{regular, smallest, dim}
	}
	belowSign := p.drawParagraph(placesLeft+used, y+1, placesWidth-used, 2, signStyle, sign)
	y = max(y+titleHeight, belowSign)
	each := (placesWidth + gap/2) / max(1, len(column.Slots))
	if column.IsSequence {
		each = min(each, placesWidth/3)
		for i, slot := range column.Slots {
			head := style{regular, smallest, dim}
			if slot.Relation == nested.Differs {
				head = style{bold, smallest, violet}
				slot.Name = "≠ " + slot.Name
			}
			p.drawCentred(placesLeft+i*each, y-4, each-gap/2, head, slot.Name)
		}
		y += titleHeight - 6
	}
	for _, n := range nodes {
		texts := make([][]string, len(column.Slots))
		height := rowHeight
		for i, v := range column.Rows[n.Key] {
			texts[i] = p.alignedLines(each-3*gap/2, column.IsSequence, v)
			height = max(height, len(texts[i])*valueStyle.lineHeight()+gap)
		}
		p.drawLine(margin, y+(height-26)/2, nameWidth-gap, style{bold, 20, ink}, s.nameOf(n))
		for i, v := range column.Rows[n.Key] {
			p.drawAlignedValue(box{placesLeft + i*each, y, each - gap/2, height}, column.Slots[i], v, texts[i])
		}
		y += height + gap/2
	}
	return y
}

var valueStyle = style{regular, smallest, ink}

// alignedLines returns the fields of a value in one line if they fit, and otherwise in several.
func (p *pen) alignedLines(width int, isEntry bool, v nested.AlignedValue) []string {
	var fields []string
	for _, f := range v.Summary {
		fields = append(fields, strings.TrimSpace(f.Name+" "+f.Text))
	}
	line := strings.Join(fields, " · ")
	if isEntry && len(fields) > 1 && p.measure(valueStyle, line) > width {
		return fields
	}
	return p.wrap(width, 3, valueStyle, line)
}

// drawAlignedValue draws a value in the colours of the page. The value has a border if the step has changed it.
func (p *pen) drawAlignedValue(b box, slot nested.AlignedSlot, v nested.AlignedValue, lines []string) {
	inside := memoryFill
	letters := valueStyle
	switch {
	case v.IsAbsent:
		inside = paper
		letters.colour = dim
	case slot.IsFold:
		inside = plainFill
	case slot.Relation == nested.Differs:
		inside = waitFill
	}
	if v.Changed {
		p.fill(b, radius, ink)
		p.fill(b.inset(2), radius-2, inside)
	} else {
		p.fill(b, radius, inside)
	}
	y := b.y + (b.height-len(lines)*letters.lineHeight())/2
	for i, line := range lines {
		p.drawCentred(b.x+gap/2, y+i*letters.lineHeight(), b.width-gap, letters, line)
	}
}

// drawEdits lists the first changes of the step, and returns the y below them.
func (p *pen) drawEdits(y int, edits []nested.Edit) int {
	const most = 4
	if len(edits) > 0 {
		p.drawLine(margin, y, nameWidth-gap, style{bold, 18, ink}, "Changes")
	}
	for _, e := range edits[:min(len(edits), most)] {
		y = p.drawParagraph(placesLeft, y+1, placesWidth, 2, valueStyle, describeEdit(e))
	}
	if len(edits) > most {
		y = p.drawNote(y, "And "+sentences.Count(len(edits)-most, "more change", "more changes")+".")
	}
	return y
}

// describeEdit returns a change in words. A sign would make the removal of a 3 look like a negative number.
func describeEdit(e nested.Edit) string {
	switch e.Change {
	case nested.Added:
		return e.Path + ": " + e.After + " added"
	case nested.Removed:
		return e.Path + ": " + e.Before + " removed"
	}
	return e.Path + ": " + e.Before + " → " + e.After
}
