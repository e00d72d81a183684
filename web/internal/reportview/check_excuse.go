package reportview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/explore"
	"interleave/engine/fix"
)

// An excuse says why the counterexample of a liveness property may be no failure. The zero value is none.
type excuse struct {
	budget  string // the bound of the model that the run reaches
	awaited string // what the run only waits for: "om2 to resume"
}

// findAwaited returns what a run without a failure waits for in the end, as its page says, or "".
func findAwaited(setup engine.Setup, run engine.Schedule) string {
	return analysis.NewPageAccount(analysis.Replaying(), address.Of(setup.Scenario(), setup, run)).RunEnding().Conclusion.WaitsFor
}

func violatesLiveness(a explore.Answer) bool {
	return a.Kind == engine.KindEventually && a.Verdict == engine.Broken
}

// excuseOf returns the excuse for the counterexample of an answer.
func (v checkView) excuseOf(setup engine.Setup, a explore.Answer) (e excuse) {
	if violatesLiveness(a) && v.Excuse != nil {
		v.containFailure(func() { e = v.Excuse(setup, a.Schedule) })
	}
	return e
}

// failsOnlyByBudget reports whether the counterexample of a rule uses up a budget of the model, and
// is no known limit. A longer run may still fail the rule for another reason.
func (v checkView) failsOnlyByBudget(setup engine.Setup, a explore.Answer) bool {
	isLimit := slices.ContainsFunc(v.Judgement.Open, func(o fix.Open) bool { return o.Setup == setup && o.Rule == a.Name })
	return !isLimit && v.excuseOf(setup, a).budget != ""
}

// onlyWaits reports whether a setup's search has found a violation, and each is only a wait.
func (v checkView) onlyWaits(setup engine.Setup) bool {
	failed := slices.DeleteFunc(slices.Clone(v.Search(setup).Result.Answers), func(a explore.Answer) bool { return !a.Failed() })
	return len(failed) > 0 && !slices.ContainsFunc(failed, func(a explore.Answer) bool { return v.excuseOf(setup, a).awaited == "" })
}

const mayStall = "The properties hold in this case, but a separate stall may happen."

// allHolds returns the headline of a case without a violation. It has no ✓ if the step page of that
// case has none because of a stall.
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
