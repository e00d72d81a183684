// Package grid says which fix closes which failure. The grid of a report has a column for each fix and a row for
// each failure, and the Check page shows it.
//
// A report's answer.txt only says what to search: see package [interleave/engine/report/fix]. Every sign comes from the results
// of those searches, as [verdict.OfProperty] judges them. Begin with [New], and then call [Plan.Judge] for the grid or
// [Plan.Summarize] for one line about the patch.
package grid

import (
	"cmp"
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/rollout"
	"interleave/engine/report/checktable"
)

// Found returns the result of a search of a setup, and false while there is none.
type Found = func(engine.Setup) (explore.Result, bool)

// A Plan has the columns of one report and the rows that its author declares. It is safe for concurrent use. Its
// methods panic if the model does.
type Plan struct {
	declared   rollout.Grid
	table      *checktable.Table
	presetRuns sync.Map // from a presetKey to the result of replayPreset
}

// New returns the plan of the grid of a report's table. Without a patch, it has no columns.
func New(table *checktable.Table) *Plan {
	return &Plan{declared: table.Grid, table: table}
}

// A Grid has the signs that the searches give at one moment.
type Grid struct {
	Columns []rollout.Column
	Rows    []Row // sorted by their groups; the first is the ticket's bug
	Notes   []Note
	// ColumnNotes has the numbers of the notes on each column's title.
	ColumnNotes [][]int
}

// A Row is one failure.
type Row struct {
	rollout.Failure
	Cells []Cell // one for each column
	Notes []int  // the numbers of the notes on the whole row
}

// IsWorthShowing is false without a patch, and if the grid only says what becomes of one bug with one patch.
func (g Grid) IsWorthShowing() bool { return len(g.Columns) > rollout.PatchColumn+1 || len(g.Rows) > 1 }

// Judge returns the grid.
func (p *Plan) Judge(found Found) Grid {
	if p.declared.Columns == nil {
		return Grid{}
	}
	g := Grid{Columns: p.declared.Columns, Rows: p.judgeRows(p.declared.Columns, found)}
	for _, row := range g.Rows[1:] {
		p.preferPresets(row, g.Rows[0])
	}
	g.addNotes(p.declared.Notes)
	return g
}

// judgeRows returns the declared rows, and those that the searches of some columns add.
func (p *Plan) judgeRows(columns []rollout.Column, found Found) (rows []Row) {
	for _, failure := range p.declared.Failures {
		rows = append(rows, judgeRow(withProperties(failure, found), columns, found))
	}
	for i := rollout.PatchColumn; i < len(columns); i++ {
		for _, failure := range furtherFailures(rows, i, found) {
			rows = append(rows, judgeRow(failure, columns, found))
		}
	}
	for i, row := range rows {
		if row.Name == "" {
			rows[i].Name = row.nameByProperty(found)
		}
		if row.Group == rollout.Ungrouped {
			rows[i].Group = row.groupBySigns()
		}
	}
	slices.SortStableFunc(rows, func(a, b Row) int { return cmp.Compare(a.Group, b.Group) })
	return rows
}

// withProperties gives every required property to the row of a draft that does not say which one its bug violates.
func withProperties(failure rollout.Failure, found Found) rollout.Failure {
	first := failure.Searches[0]
	if first.Property != "" {
		return failure
	}
	failure.Name = cmp.Or(failure.Name, "a violation of any property")
	r, _ := found(first.Base)
	var searches []rollout.Search
	for _, search := range failure.Searches {
		for _, a := range r.Answers {
			if !a.Optional {
				searches = append(searches, rollout.Search{Base: search.Base, Property: a.Name})
			}
		}
	}
	if searches != nil {
		failure.Searches = searches
	}
	return failure
}

// HasRowFor reports whether the patch's cell in a row other than the ticket's bug has found a property
// violated in a setup.
func (g Grid) HasRowFor(setup engine.Setup, property string) bool {
	isThatSearch := func(s Search) bool { return s.Setup == setup && s.Answer.Name == property && s.Verdict.IsViolation() }
	for i, row := range g.Rows {
		if i > 0 && slices.ContainsFunc(row.Cells[rollout.PatchColumn].Searches, isThatSearch) {
			return true
		}
	}
	return false
}

// IsViable reports whether the fix in a column is one to consider. The patch and its follow-ups are. Another fix is
// not if it fails a row that the patch passes.
func (g Grid) IsViable(column int) bool {
	fallsShort := func(r Row) bool {
		return r.Cells[column].Sign.IsFailure() && r.Cells[rollout.PatchColumn].Sign == Passes
	}
	return g.Columns[column].IsFollowUp || !slices.ContainsFunc(g.Rows, fallsShort)
}

// BestFollowUp returns the column of the follow-up that closes the most of the patch's failures, and their number. It
// skips a follow-up that is worse or unfinished in some row. closed is 0 if there is none.
func (g Grid) BestFollowUp() (column, closed int) {
	for i, c := range g.Columns {
		isDoubtful := func(r Row) bool { return r.Cells[i].Sign == Worse || r.Cells[i].Sign == Unfinished }
		if !c.IsFollowUp || slices.ContainsFunc(g.Rows, isDoubtful) {
			continue
		}
		if n := g.Count(i, func(cell Cell) bool { return cell.Closes }); n > closed {
			column = i
			closed = n
		}
	}
	return column, closed
}

// Count returns the number of a column's cells that meet a condition.
func (g Grid) Count(column int, is func(Cell) bool) (n int) {
	for _, row := range g.Rows {
		if is(row.Cells[column]) {
			n++
		}
	}
	return n
}
