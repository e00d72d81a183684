package narrative

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/internal/checktable"
	"interleave/engine/internal/rollout"
	"interleave/engine/verdicts"
	"interleave/engine/whatif"
)

// A reader takes a ✓ in the box of a partial upgrade to mean that the other nodes can stay unpatched. So that box
// keeps its ✓ only if there is a failure to prevent, and Check passes the upgrade as a whole.

// withholdPartialTick removes the ✓ of a partial upgrade that has not earned it. It changes no other box.
func (n Narrative) withholdPartialTick() {
	if !n.isMixed() || n.failingOrder != nil { // a failing order already replaces the ✓ by a warning
		return
	}
	unpatched := n.Guide.Boxes[0].Conclusion
	own := &n.Guide.Boxes[2]
	if own.Sign != analysis.Good || !isPartialUpgrade(own.Setup) {
		return
	}
	if unpatched.Kind == analysis.CannotFail || !passesCheck(n.Account) {
		own.Sign = analysis.NoSign
	}
}

// isPartialUpgrade reports whether some nodes have a fix, while others are unpatched or have another fix. The setup
// must be neither unpatched nor patched.
func isPartialUpgrade(setup engine.Setup) bool {
	isUnpatched := func(p whatif.Patch) bool { return setup.Is(p.Switch.Key, p.Switch.Choices[0].Key) }
	return areMixed(setup) || slices.ContainsFunc(whatif.Patches(setup), isUnpatched)
}

// passesCheck reports whether Check has a row for the account's partial upgrade, and no failure for it, either in
// that row or in the run's own settings. Where no result is stored, a search must show that.
func passesCheck(account *analysis.Account) (passes bool) {
	_ = engine.Contain(func() { // the Check page reports a panic
		table := checktable.New(account.At.Scenario)
		row, hasRow := findPartialRow(table, account.At.Setup)
		if !hasRow {
			return
		}
		cell := table.Judge(row, verdicts.FindInTable)
		if cell.Failures != nil {
			return
		}
		isDoubtful := func(setup engine.Setup) bool { return !isShownSafe(account, setup) }
		if cell.IsUnsearched && slices.ContainsFunc(row.Setups, isDoubtful) {
			return
		}
		_, failsHere := account.FailingOrder()
		passes = !failsHere
	})
	return passes
}

// findPartialRow returns the row of Check's tables that upgrades the same nodes as a setup, to the same fix.
func findPartialRow(table *checktable.Table, setup engine.Setup) (rollout.Row, bool) {
	hasSameVersions := func(other engine.Setup) bool {
		differs := func(sw engine.Switch) bool { return sw.Version && setup.Get(sw.Key) != other.Get(sw.Key) }
		return !slices.ContainsFunc(setup.Scenario().Switches, differs)
	}
	for _, upgrade := range append([]rollout.Upgrade{table.Patch()}, table.Candidates...) {
		for _, row := range upgrade.Partial() {
			if slices.ContainsFunc(row.Setups, hasSameVersions) {
				return row, true
			}
		}
	}
	return rollout.Row{}, false
}

// isShownSafe reports whether a search from the initial state of a setup has finished without finding the report's
// bug. It may have found an unrelated failure.
func isShownSafe(account *analysis.Account, setup engine.Setup) bool {
	box, fails := account.Under(setup).FailingOrder()
	return !fails && box.Failure == nil && box.Outlook.Harm != analysis.HarmUnknown
}
