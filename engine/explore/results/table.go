package results

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/checkplan"
	"interleave/engine/patchspec"
)

// FindInTable is like [Find], but also has the searches that are stored only for the table and the grid of the Check
// page. A search of the grid may be unfinished.
func FindInTable(setup engine.Setup) (explore.Result, bool) {
	if r, ok := Find(setup); ok {
		return r, true
	}
	return findBlock(setup, setup.Scenario().ReportVerdicts, tableBlockHeading(setup))
}

func tableBlockHeading(setup engine.Setup) string {
	return string(patchspec.Table) + " " + setup.Label()
}

// PrintInTable returns the result of a search as text in which [FindInTable] finds it.
func PrintInTable(setup engine.Setup, r explore.Result) string {
	var b strings.Builder
	writeResult(&b, setup.Scenario(), tableBlockHeading(setup), r)
	return b.String()
}

// cellStates limits the first search for a cell of the grid. If that finds a counterexample for each property of its
// cells, a larger search would change no sign.
const cellStates = 500_000

// writeTable searches the setups of the table and of the grid that have no other stored result, if answer.txt asks for
// that.
func writeTable(ctx context.Context, b *strings.Builder, s *engine.Scenario) error {
	plan := checkplan.New(s)
	if !plan.IsDeclared {
		return nil
	}
	isStoredElsewhere := func(setup engine.Setup) bool { return setup.Name() != "" || slices.Contains(ReportSetups(s), setup) }
	var earlier sharedSearches
	rows := plan.RowSetups()
	for _, setup := range rows {
		if isStoredElsewhere(setup) {
			continue
		}
		r := earlier.search(ctx, setup.Machine(), proofFactor*MaxStates)
		if r.Ended != explore.Exhausted {
			return fmt.Errorf("setup %s of the table: %s", setup.Label(), r.Summary())
		}
		b.WriteString(PrintInTable(setup, r))
	}
	for _, cell := range plan.Grid.Searches() {
		if isStoredElsewhere(cell.Setup) || slices.Contains(rows, cell.Setup) {
			continue
		}
		m := cell.Setup.Machine()
		r := earlier.search(ctx, m, cellStates)
		if cell.IsLeftOpen(r.Answers) {
			r = earlier.search(ctx, m, proofFactor*MaxStates)
		}
		if r.Ended != explore.Exhausted && r.Ended != explore.Bounded {
			return fmt.Errorf("setup %s of the grid: %s", cell.Setup.Label(), r.Summary())
		}
		b.WriteString(PrintInTable(cell.Setup, r))
	}
	return nil
}

// sharedSearches lets setups share a search if their versions make no difference to it.
type sharedSearches []sharedSearch

type sharedSearch struct {
	machine   engine.Machine
	maxStates int
	result    explore.Result
}

func (all *sharedSearches) search(ctx context.Context, m engine.Machine, maxStates int) explore.Result {
	for _, earlier := range *all {
		if earlier.maxStates == maxStates && engine.SameSearch(m, earlier.machine) {
			return earlier.result
		}
	}
	r := explore.Search(ctx, m, explore.Options{MaxStates: maxStates, MaxMemory: proofFactor * MaxMemory})
	*all = append(*all, sharedSearch{m, maxStates, r})
	return r
}
