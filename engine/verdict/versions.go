package verdict

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
)

// EndingUnder returns how the run ends with the versions of a setup, for a list of many versions. A list cannot wait for
// a search of each, so the box may be pending. It searches only if Check has passed the versions, and their ✓ depends on
// nothing but a search of their setup, which all steps of all runs share.
func (v *Verdict) EndingUnder(setup engine.Setup) Box {
	run := v.run.WithSetup(setup)
	unsearched := OfEnding(run.WithoutOutlooks())
	box := unsearched.Own()
	if box.Objection.Kind != SearchPending || unsearched.patchEndsBadly() {
		return box
	}
	if row := storedTableOf(setup.Scenario()).judgeRowOf(setup); row.objection.Kind != NoObjection {
		return box
	}
	return OfEnding(run).Own()
}

// withObjection returns the box of versions that are neither all unpatched nor all patched, with the reason why it gets
// no ✓, if there is one.
func (v *Verdict) withObjection(b Box) Box {
	if b.Panic != nil {
		return b
	}
	table := storedTableOf(b.Setup.Scenario())
	if b.Conclusion.Kind == analysis.RunAvoidsBug && v.patchEndsBadly() && !table.provesSafe(b.Setup) {
		// The ✓ would claim more than the patch achieves, so no interleaving from here may fail.
		outlook := b.Result.Outlook()
		if outlook != nil && outlook.IsPending {
			b.Ending = b.Result.Extended.Ending(nil)
			b.Objection.Kind = SearchPending
			if onCheck := table.judgeRowOf(b.Setup).objection; onCheck.Kind == AnotherRunFails {
				b.Objection = onCheck // whatever the search finds
			}
			return b
		}
		if outlook != nil && outlook.Failure == analysis.FailurePossible {
			b.Ending = b.Result.Extended.Ending(nil)
		}
	}

	var objection Objection
	if looksLikeCure(b, v.Versions[unpatchedBox]) {
		objection = table.objectionTo(b.Result)
		if objection.Kind == FailsInSettings && table.closesFailure(b.Setup, v.Versions[patchedBox].Result) {
			objection = Objection{} // like the patch, it need not close every other gap
		}
	} else if b.showsCure() && IsPartialUpgrade(b.Setup) {
		objection.Kind = NothingToPrevent
	}
	if b.showsCure() || objection.mayWarn() { // otherwise there is no ✓ to withhold
		b.Objection = objection
	}
	return b
}

func (v *Verdict) patchEndsBadly() bool {
	patched := v.Versions[patchedBox].Result
	return patched != nil && patched.Extended.EndsBadly()
}

// closesFailure reports whether all nodes have one fix, and a stored search of their setup shows that the property which
// the patched run violates always holds with it.
func (t *storedTable) closesFailure(setup engine.Setup, patched *analysis.Result) bool {
	if patched == nil || IsPartialUpgrade(setup) {
		return false
	}
	result, isStored := t.findResult(setup)
	answer, hasAnswer := result.Answer(patched.Extended.EndingProperty())
	return isStored && hasAnswer && OfProperty(setup, answer).Kind == Safe
}

// looksLikeCure reports whether the versions of a box seem to remove a failure or a defect of the unpatched version.
func looksLikeCure(b Box, unpatched analysis.VersionResult) bool {
	switch unpatched.Conclusion.Kind {
	case analysis.RunFails, analysis.TailFails, analysis.CanFail:
		kind, _, _ := decide(b)
		isUpToBound := b.Outlook != nil && b.Conclusion.Caveat != 0 && b.Conclusion.Caveat != analysis.VersionRejected
		wouldBeSafe := kind == Defect && b.showsCure()
		return kind == Safe || wouldBeSafe || kind == Passes && !isUpToBound
	case analysis.CannotFail:
		return false
	}
	return b.showsCure()
}

// objectionTo returns the objection to the versions of a run, whatever its events are.
func (t *storedTable) objectionTo(run *analysis.Result) Objection {
	setup := run.Address.Setup
	row := t.judgeRowOf(setup)
	here := t.searchSetup(run)
	if here.Kind == SearchPending && row.objection.Kind == AnotherRunFails {
		return row.objection // the search can only find a counterexample that is nearer to the run's settings
	}
	if here.mayWarn() {
		return here
	}

	onCheck := row.objection
	if row.isUnsearched {
		onCheck = t.searchRow(run, row)
	}
	isOmittedFix := row.setups == nil && !IsPartialUpgrade(setup)
	if isOmittedFix && onCheck.Kind == NotSearched {
		onCheck = here // only this search speaks for the fix
	}
	if onCheck.Kind != NoObjection {
		return onCheck
	}

	// A fix on all nodes may share a known gap with the patch. But readers take the ✓ of a partial upgrade to mean that
	// the other nodes can stay unpatched, so it must hold in the run's own settings too.
	if IsPartialUpgrade(setup) && here.Kind == FailsInSettings {
		return here
	}
	return Objection{}
}

// searchSetup searches a run's setup from its initial state. It ignores failures that are not the report's bug.
func (t *storedTable) searchSetup(run *analysis.Result) Objection {
	if t.provesSafe(run.Address.Setup) {
		return Objection{}
	}
	box, fails := run.FailingOrder()
	switch {
	case box.Panic != nil:
		return Objection{Kind: NotSearched}
	case box.IsPending:
		return Objection{Kind: SearchPending}
	case box.Outlook.Failure == analysis.FailureUnknown:
		return Objection{Kind: NotSearched}
	case !fails:
		return Objection{}
	}
	counterexample, _ := box.FailureAddress()
	if !t.passesWithPatch(counterexample) {
		return Objection{Kind: FailsInSettings}
	}
	return anotherRunFails(counterexample, box.Conclusion.Detail, "")
}

// searchRow searches the setups of a row that has no stored result, and returns the first objection. As on Check, a
// failure does not count in settings that the real system cannot have, or in other settings in which the patch has it too.
func (t *storedTable) searchRow(run *analysis.Result, row storedRow) Objection {
	for i, setup := range row.setups {
		if t.check.Assumptions[i] != "" {
			continue
		}
		objection := t.searchSetup(run.WithSetup(setup))
		switch objection.Kind {
		case AnotherRunFails:
			objection.Settings = t.check.Cases[i]
			return objection
		case SearchPending, NotSearched:
			return objection
		case FailsInSettings:
			if i == 0 {
				return Objection{Kind: FailsOnCheck}
			}
		}
	}
	return Objection{}
}

// IsPartialUpgrade reports whether some nodes have a fix, while others are unpatched or have another fix. The caller
// must have ruled out the wholly unpatched setup and the wholly patched one.
func IsPartialUpgrade(setup engine.Setup) bool {
	isUnpatched := func(p compare.Patch) bool {
		unpatched := p.Switch.Choices[0]
		return setup.Is(p.Switch.Key, unpatched.Key)
	}
	return HasSeveralFixes(setup) || slices.ContainsFunc(compare.Patches(setup), isUnpatched)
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
