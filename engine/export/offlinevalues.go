package export

import (
	"slices"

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
	N          int
	Word       shownText
	IsViolated bool // a violated property refers to it
}

// A cellEncoder follows the cells of a run from step to step. They are numbered in the order of the first view.
type cellEncoder struct {
	texts   *textTable
	numbers map[string]int // by key
	now     []int          // the text of each cell
}

// start returns the text of each cell of the first view.
func (e *cellEncoder) start(v engine.View) []int {
	e.numbers = map[string]int{}
	for c := range v.Cells() {
		e.numbers[c.Full()] = len(e.now)
		e.now = append(e.now, e.texts.intern(cellText(*c.Cell)))
	}
	return slices.Clone(e.now)
}

// update returns each cell that has another text in v, followed by that text. v need not have the other cells.
func (e *cellEncoder) update(v engine.View) (changes []int) {
	for c := range v.Cells() {
		text := e.texts.intern(cellText(*c.Cell))
		if i, isKnown := e.numbers[c.Full()]; isKnown && e.now[i] != text {
			e.now[i] = text
			changes = append(changes, i, text)
		}
	}
	return changes
}

// violatedAt returns the cells to which a required property refers that is violated at step n.
func (e *cellEncoder) violatedAt(t engine.Trace, n int) (cells []int) {
	for _, p := range t.Violations(n) {
		for _, key := range p.Cells {
			if i, isKnown := e.numbers[key]; isKnown && p.IsRequiredViolation() && !slices.Contains(cells, i) {
				cells = append(cells, i)
			}
		}
	}
	return cells
}

func cellText(c engine.Cell) shownText {
	return shownText{sentences.Escape(c.DisplayText()), c.Value != c.DisplayText() || engine.Bare(c.Value)}
}

// valueTables returns a table for each kind of component in a view. violated has numbers of cells.
func valueTables(v engine.View, violated []int) []valueTable {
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
				number := numbers[panels[i].Key+"/"+row.Key]
				l.Cells = append(l.Cells, valueCell{number, cellText(c), slices.Contains(violated, number)})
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
