package verdicts

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/internal/rollout"
)

// FindInTable is like [Find], but also has the searches that are stored only for the table of the Check page.
func FindInTable(setup engine.Setup) (explore.Result, bool) {
	if r, ok := Find(setup); ok {
		return r, true
	}
	return findBlock(setup, setup.Scenario().ReportVerdicts, tableBlockHeading(setup))
}

func tableBlockHeading(setup engine.Setup) string { return rollout.Topic + " " + setup.Words() }

// writeTable searches the setups of the table that have no other stored result, if answer.txt asks for that.
func writeTable(ctx context.Context, b *strings.Builder, s *engine.Scenario) error {
	plan := rollout.New(s)
	if !plan.IsDeclared {
		return nil
	}
	var machines []engine.Machine
	var results []explore.Result
	for _, setup := range plan.RowSetups() {
		if setup.Name() != "" || slices.Contains(ReportSetups(s), setup) {
			continue
		}
		m := setup.Machine()
		i := slices.IndexFunc(machines, func(earlier engine.Machine) bool { return engine.SameSearch(m, earlier) })
		if i < 0 {
			i = len(machines)
			machines = append(machines, m)
			bounds := explore.Options{MaxStates: proofFactor * MaxStates, MaxMemory: proofFactor * MaxMemory}
			results = append(results, explore.Search(ctx, m, bounds))
		}
		if results[i].Ended != explore.Exhausted {
			return fmt.Errorf("setup %s of the table: %s", setup.Words(), results[i].Summary())
		}
		writeResult(b, s, tableBlockHeading(setup), results[i])
	}
	return nil
}
