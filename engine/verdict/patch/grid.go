package patch

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/explore/checkplan"
	"interleave/engine/report/assess"
	"interleave/engine/report/checktable"
)

// A Grid is a [Result] with a column for every fix. Callers must not modify it.
type Grid struct {
	Result
	Columns []Column
}

// A Column is one fix.
type Column struct {
	checkplan.Column
	Setup engine.Setup // has the fix, and the default settings
	Notes []ColumnNote
}

// Compare returns the result with the follow-ups and the other fixes, as far as their searches are known by now.
func (p *Plan) Compare(lookup assess.ResultLookup) Grid {
	if known := p.grid.Load(); known != nil {
		return *known
	}
	g := Grid{Result: p.Judge(lookup)}
	if !g.HasPatch() {
		return g
	}
	j := p.newJudge(lookup)
	columns := p.Table.Grid.Columns
	g.Rows = slices.Clone(g.Rows)
	for i, row := range g.Rows {
		g.Rows[i] = j.judgeRow(row, columns)
	}
	for i, column := range columns {
		setup, _ := column.In(Without(p.scenario.Default()))
		g.Columns = append(g.Columns, Column{Column: column, Setup: setup})
		if i <= checkplan.PatchColumn {
			continue
		}
		if row, ok := j.sideEffect(g.Rows, i); ok {
			g.Rows = append(g.Rows, row)
		}
	}
	sortRows(g.Rows)
	for i, column := range columns {
		for _, row := range g.Rows {
			cell := &row.Cells[i]
			p.chooseRun(row, column, cell)
			cell.IsLatent = cell.Sign.IsFailure() && checktable.IsAboutCause(cell.Run.Setup, cell.Property)
		}
		j.addConditions(g.Rows, i)
	}
	g.addNotes(p.Table.Grid.Notes)
	p.addClosers(g)
	if j.isFinal() && g.isFinal {
		p.grid.Store(&g)
	}
	return g
}

// addConditions limits each ✓ of a column that would claim too much: another row of the column has a counterexample
// to its property, or it relies on a guarantee of the real system.
func (j *judge) addConditions(rows []Row, column int) {
	for _, failing := range rows {
		for _, property := range j.violatedBy(failing.Cells[column]) {
			for _, row := range rows {
				cell := &row.Cells[column]
				if cell.Sign != Passes || !row.HasProperty(property) {
					continue
				}
				settings := "the settings have " + describeSettings(failing.Cells[column].Run.Setup, cell.Searches[0].Setup)
				cell.Unless = appendNew(cell.Unless, cmp.Or(failing.Condition(), settings))
			}
		}
	}
	for i, assumption := range j.Table.Assumptions {
		setup, isAllowed := j.Table.Grid.Columns[column].In(j.Table.Sets[0].Setups[i])
		if assumption == "" || !isAllowed {
			continue
		}
		result, _ := j.search(setup)
		for _, a := range result.Answers {
			for _, row := range rows {
				if a.Failed() && row.HasProperty(a.Name) && row.Cells[column].Sign == Passes {
					row.Cells[column].AsLongAs = appendNew(row.Cells[column].AsLongAs, assumption)
				}
			}
		}
	}
}

func appendNew(all []string, one string) []string {
	if slices.Contains(all, one) {
		return all
	}
	return append(all, one)
}

// violatedBy returns the properties that the searches or the run of a cell violate, or nil if the cell has no failure.
func (p *Plan) violatedBy(cell Cell) (properties []string) {
	if !cell.Sign.IsFailure() {
		return nil
	}
	properties = []string{cell.Property}
	for _, s := range cell.Searches {
		if s.Fails {
			properties = appendNew(properties, s.Answer.Name)
		}
	}
	for _, step := range p.backend.Replay(cell.Run.Setup, cell.Run.Schedule).Steps {
		for _, v := range step.Properties {
			if v.Result == engine.Violated {
				properties = appendNew(properties, v.Property)
			}
		}
	}
	return properties
}

// Title returns the title of the property of a search.
func (p *Plan) Title(s Search) string {
	if s.Answer.Title != "" {
		return s.Answer.Title
	}
	return p.declaration(s.planned.Base, s.Answer.Name).Title
}

// BugSign returns the worst sign that a column has in the rows of the ticket's bug.
func (g Grid) BugSign(column int) Sign {
	sign := Inapplicable
	for _, row := range g.Rows {
		if row.IsTicketBug {
			sign = min(sign, row.Cells[column].Sign)
		}
	}
	return sign
}

// Closed returns the rows that the patch fails and a column passes, other than the ticket's bug.
func (g Grid) Closed(column int) []Row {
	return g.filter(func(r Row) bool { return r.Patched().Sign.IsFailure() && r.Cells[column].Sign == Passes })
}

// BeyondPatch returns the rows, other than the ticket's bug, in which a column fails where the patch passes.
func (g Grid) BeyondPatch(column int) []Row {
	return g.filter(func(r Row) bool { return r.Cells[column].FailsBeyondPatch })
}

func (g Grid) filter(is func(Row) bool) (rows []Row) {
	for _, row := range g.Rows {
		if !row.IsTicketBug && is(row) {
			rows = append(rows, row)
		}
	}
	return rows
}
