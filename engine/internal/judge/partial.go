package judge

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/internal/checktable"
	"interleave/engine/internal/rollout"
	"interleave/engine/verdicts"
	"interleave/engine/whatif"
)

// A page has a box with a verdict for each choice of versions. If only some nodes have the fix, users take a ✓ in
// that box to mean that the other nodes can stay unpatched. So that box keeps its ✓ only if there is a failure to
// prevent, and the Check page lists no failure for that partial upgrade.

// withholdPartialTick removes the ✓ of a partial upgrade that has not earned it. It changes no other box.
func withholdPartialTick(account *analysis.Account, guide *analysis.Guide) {
	unpatched := guide.Boxes[unpatchedBox].Conclusion
	own := &guide.Boxes[ownBox]
	if own.Sign != analysis.Good || !IsPartialUpgrade(own.Setup) {
		return
	}
	if unpatched.Kind == analysis.CannotFail || !passesCheck(account) {
		own.Sign = analysis.NoSign
	}
}

// IsPartialUpgrade reports whether some nodes have a fix, while others are unpatched or have another fix. The caller
// must have ruled out the wholly unpatched setup and the wholly patched one.
func IsPartialUpgrade(setup engine.Setup) bool {
	isUnpatched := func(p whatif.Patch) bool {
		unpatched := p.Switch.Choices[0]
		return setup.Is(p.Switch.Key, unpatched.Key)
	}
	return HasSeveralFixes(setup) || slices.ContainsFunc(whatif.Patches(setup), isUnpatched)
}

// passesCheck reports whether the account's partial upgrade has a row on the Check page, and fails neither in that
// row nor with the run's own settings. If the row lacks a stored result, a search must show each of its setups safe.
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

// HasSeveralFixes reports whether a setup uses at least two different versions, not counting the unpatched version.
func HasSeveralFixes(setup engine.Setup) bool {
	versions := map[string]bool{}
	for _, sw := range setup.Scenario().Switches {
		if sw.Version && !setup.Is(sw.Key, sw.Choices[0].Key) {
			versions[setup.Get(sw.Key)] = true
		}
	}
	return len(versions) > 1
}
