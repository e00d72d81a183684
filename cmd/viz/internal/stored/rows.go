package stored

import (
	"context"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/report/checktable"
)

// rowFactor multiplies the limits of a search for a row of Check, as [results.CheckReport] does.
const rowFactor = 2

// SearchRows searches the setups of Check's tables that s has no stored result for, adds the results to s, and
// returns all results of s. It skips a setup that has more than twice maxStates states or in which the model fails,
// and returns a warning for each. The only error that it returns is ctx.Err().
func SearchRows(ctx context.Context, s *engine.Scenario, maxStates int) (r Results, warnings []string, err error) {
	r = Results{Declared: s.Verdicts, Report: s.ReportVerdicts, Abstract: s.AbstractVerdicts}
	limits := explore.Options{MaxStates: rowFactor * maxStates, MaxMemory: rowFactor * results.MaxMemory}
	var earlier searchCache
	if f := engine.CatchPanic(func() {
		for _, setup := range unsearchedRows(s) {
			result := earlier.search(ctx, setup.Machine(), limits)
			if result.Ended != explore.Exhausted && !decidesCells(setup, result) {
				warnings = append(warnings, fmt.Sprintf("the row %q of Check is published as not searched: %s", setup.Label(), result.Summary()))
				continue
			}
			r.Report += "\n" + results.PrintInTable(setup, result) // a heading follows an empty line, even in an empty text
		}
	}); f != nil {
		warnings = append(warnings, "rows of Check are missing, because "+f.Error())
	}
	r.Apply(s)
	return r, warnings, ctx.Err()
}

// unsearchedRows returns the setups of Check's tables that have no stored result. It leaves out the declared setups
// and those of the report's run, whose results are stored under other headings.
func unsearchedRows(s *engine.Scenario) []engine.Setup {
	return slices.DeleteFunc(checktable.New(s).Setups(), func(setup engine.Setup) bool {
		if setup.Name() != "" || slices.Contains(results.ReportSetups(s), setup) {
			return true
		}
		_, isStored := results.FindInTable(setup)
		return isStored
	})
}

// decidesCells reports whether an unfinished search is only for the grid, and has a counterexample for each of its cells.
func decidesCells(setup engine.Setup, r explore.Result) bool {
	table := checktable.New(setup.Scenario())
	if slices.Contains(table.RowSetups(), setup) {
		return false
	}
	for _, cell := range table.Grid.Searches() {
		if cell.Setup == setup {
			return r.Ended == explore.Bounded && !cell.IsLeftOpen(r.Answers)
		}
	}
	return false
}

// A searchCache lets rows share a search if their versions make no difference to it.
type searchCache struct {
	machines []engine.Machine
	results  []explore.Result
}

func (c *searchCache) search(ctx context.Context, m engine.Machine, limits explore.Options) explore.Result {
	if i := slices.IndexFunc(c.machines, func(earlier engine.Machine) bool { return engine.SameSearch(m, earlier) }); i >= 0 {
		return c.results[i]
	}
	result := explore.Search(ctx, m, limits)
	c.machines = append(c.machines, m)
	c.results = append(c.results, result)
	return result
}
