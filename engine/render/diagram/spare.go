package diagram

import (
	"slices"

	"interleave/engine/internal/cssnumber"
	"interleave/engine/render/textwidth"
)

// laptopPairWidth is what a window of 1280 pixels has for the box and the columns of a compared run.
const laptopPairWidth textwidth.Em = 80

// FittingSpare returns the IDs in o.Spare whose places are in the row, if the diagram is rendered with o.
func (d *Diagram) FittingSpare(o Options) (ids []string) {
	t := newRenderer(d, o).newTable()
	if t == nil {
		return nil
	}
	for _, c := range t.first {
		if slices.Contains(o.Spare, c.ID()) {
			ids = append(ids, c.ID())
		}
	}
	return ids
}

// RowWidth returns the value of data-width by which the style sheet decides whether the table's columns stand in one
// row, if the diagram is rendered with o. It is "" if the diagram has no table of replicas.
func (d *Diagram) RowWidth(o Options) string {
	t := newRenderer(d, o).newShownTable()
	if t == nil {
		return ""
	}
	return cssnumber.Format(t.queriedWidth)
}

// addSpareColumns adds those places of [Options.Spare] to the row that make it neither too wide nor any higher. The
// columns that the row already has keep their planned sizes.
func (r *renderer) addSpareColumns(t *table, columns []*column) {
	if len(r.Spare) == 0 || len(t.first) == 0 || !r.isCompared() {
		return
	}
	if t.first[0].density > roomy {
		return // a row that had to be narrowed has no room to spare
	}
	width := laptopPairWidth - r.layout.boxWidth
	row := slices.Clone(t.first)
	for _, c := range columns {
		if slices.Contains(row, c) || !slices.Contains(r.Spare, c.ID()) {
			continue
		}
		planBeside(c, t.first)
		if widthOf(row)+c.width <= width && !isHigher(c, t.first) {
			row = append(row, c)
		}
	}
	t.first = slices.DeleteFunc(slices.Clone(columns), func(c *column) bool { return !slices.Contains(row, c) })
}

// planBeside sets the width of c as if it stood in a row, whose columns stay as they are.
func planBeside(c *column, row []*column) {
	group := []*column{c}
	for _, other := range row {
		group = append(group, new(*other))
	}
	planWidths(group, row[0].lines)
}

// isHigher reports whether c has a line above or below its cells, or a row of slots, that no column of a row has.
func isHigher(c *column, row []*column) bool {
	isAsHigh := func(other *column) bool {
		hasHeads := other.hasHeads() || !c.hasHeads()
		hasLines := other.extraHeadLines(false) >= c.extraHeadLines(false) && other.labelLines() >= c.labelLines()
		return hasHeads && hasLines && max(1, other.Rows) >= c.Rows
	}
	return !slices.ContainsFunc(row, isAsHigh)
}
