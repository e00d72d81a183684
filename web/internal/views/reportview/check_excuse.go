package reportview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
)

func violatesLiveness(a explore.Answer) bool {
	return a.Kind == engine.KindEventually && a.Verdict == engine.Broken
}

// excuseOf returns why the counterexample of a liveness property may not be a real failure: the run has only hit a
// bound of the model, or it only waits, for example for the end of a fault.
func (v checkView) excuseOf(setup engine.Setup, a explore.Answer) (f fix.TableFinding) {
	if violatesLiveness(a) {
		v.containFailure(func() { f.Excuse = v.Table.Excuse(setup, a) })
	}
	return f
}

// failsOnlyByBudget reports whether the counterexample of a property reaches a bound of the model, and is not a
// known limitation. A longer run may still violate the property for another reason.
func (v checkView) failsOnlyByBudget(setup engine.Setup, a explore.Answer) bool {
	isLimit := slices.ContainsFunc(v.Judgement.Open, func(o fix.Open) bool { return o.Setup == setup && o.Rule == a.Name })
	return !isLimit && v.excuseOf(setup, a).Budget != ""
}

// onlyWaits reports whether a setup's search has found violations, and each of their counterexamples only waits,
// for example for the end of a fault.
func (v checkView) onlyWaits(setup engine.Setup) bool {
	failed := slices.DeleteFunc(slices.Clone(v.Search(setup).Result.Answers), func(a explore.Answer) bool { return !a.Failed() })
	return len(failed) > 0 && !slices.ContainsFunc(failed, func(a explore.Answer) bool { return v.excuseOf(setup, a).Awaited == "" })
}

const mayStall = "The properties hold in this case, but a separate stall may happen."

// allHolds returns the headline of a case without a violation. If the step page of that case warns of a stall, the
// headline says so too and has no ✓.
func (v checkView) allHolds(says string) fix.Sign {
	stalls := false
	if v.MayStall != nil {
		v.containFailure(func() { stalls = v.MayStall() })
	}
	if stalls {
		return fix.Sign{Tone: fix.Neutral, Says: mayStall}
	}
	return fix.Sign{Mark: "✓", Tone: fix.Good, Says: says}
}
