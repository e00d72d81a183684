package judge

import (
	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/internal/checktable"
	"interleave/engine/verdicts"
)

// StoredSign is for a run that has mixed versions and passes, although it fails unpatched. It returns the best sign
// that Check's stored results allow, so it needs no search:
//
//   - [analysis.Warning] if another run fails with these versions, and passes with the patch.
//   - [analysis.Good] if all nodes have one fix, and complete searches have found nothing against it.
//   - [analysis.NoSign] if only [Boxes] can tell.
func StoredSign(source analysis.Source, setup engine.Setup) (sign analysis.Sign) {
	_ = engine.Contain(func() { // the Check page reports a panic
		table := checktable.NewWithSource(setup.Scenario(), source)
		row, hasRow := table.RowOf(setup)
		if !hasRow {
			return
		}
		cell := table.Judge(row, verdicts.FindInTable)
		for _, f := range cell.Failures {
			if f.Run.Scenario != nil && passesWithPatch(source, f.Run) {
				sign = analysis.Warning
				return
			}
		}
		if cell.Passes() && !IsPartialUpgrade(setup) {
			sign = analysis.Good
		}
	})
	return sign
}
