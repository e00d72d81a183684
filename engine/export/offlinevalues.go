package export

import (
	"interleave/engine"
	"interleave/engine/sentences"
)

// valueTable shows the values of the components of one kind side by side.
type valueTable struct {
	Heads []string
	Rows  []valueRow
}

type valueRow struct {
	Group string // the title of the group that this row begins; empty if it continues a group
	Label string
	Cells []valueCell
}

// valueCell is a value at the step that is shown, with its number in the run.
type valueCell struct {
	N    int
	Word shownText
}

// cellTexts returns the values of a view in the order of its cells.
func cellTexts(v engine.View) []shownText {
	var all []shownText
	for c := range v.Cells() {
		all = append(all, cellText(*c.Cell))
	}
	return all
}

func cellText(c engine.Cell) shownText {
	return shownText{sentences.Escape(c.Said()), c.Value != c.Said() || engine.Bare(c.Value)}
}

// valueTables returns a table for each kind of component in a view.
func valueTables(v engine.View) []valueTable {
	numbers := map[string]int{}
	for i, c := range v.Values() {
		numbers[c.Key] = i
	}
	var all []valueTable
	for _, kind := range v.Kinds() {
		panels, rows := v.Aligned(kind)
		var p valueTable
		for _, panel := range panels {
			p.Heads = append(p.Heads, sentences.Escape(panel.Title))
		}
		for n, row := range rows {
			l := valueRow{Label: sentences.Escape(row.Label())}
			for i, c := range row.Cells {
				l.Cells = append(l.Cells, valueCell{numbers[panels[i].Key+"/"+row.Key], cellText(c)})
			}
			if n == 0 || row.Table != rows[n-1].Table {
				l.Group = row.Table
			}
			p.Rows = append(p.Rows, l)
		}
		all = append(all, p)
	}
	return all
}
