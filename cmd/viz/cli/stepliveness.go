package cli

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/sentences"
	"interleave/engine/verdicts"
)

// maxLivenessStates limits the liveness search of viz step. A time limit would make the output depend
// on the machine.
const maxLivenessStates = 500_000

// livenessResult is the search result for a setup's liveness rules, which one run cannot prove.
type livenessResult struct {
	explore.Result
	isStored bool
}

// findLivenessResult returns the stored search result for setup, or else searches up to
// maxLivenessStates states. It returns the zero value if no rule says what must happen in the end.
func findLivenessResult(ctx context.Context, setup engine.Setup) livenessResult {
	m := setup.Machine()
	if !slices.ContainsFunc(m.Check(m.Start()), func(v engine.Verdict) bool { return v.Kind == engine.KindEventually }) {
		return livenessResult{}
	}
	if stored, ok := verdicts.Read(setup.Scenario())[setup]; ok {
		return livenessResult{stored, true}
	}
	return livenessResult{Result: explore.Search(ctx, m, explore.Options{MaxStates: maxLivenessStates})}
}

// verdictAndReason returns the result and the reason to print for v's rule, which says what must
// happen in the end. The result is Holds if the search l proved the rule or it does not apply, else
// v.Outcome.
func (l livenessResult) verdictAndReason(v engine.Verdict) (engine.Outcome, string) {
	why := sentences.OnlySearch + ": viz check"
	switch a, _ := l.Answer(v.Property); {
	case v.Inapplicable != "":
		return engine.Holds, "does not apply: " + v.Inapplicable
	case a.Verdict == engine.Holds && l.isStored:
		return engine.Holds, l.Sentence(a) + ", by an earlier search"
	case a.Verdict == engine.Holds:
		return engine.Holds, l.Sentence(a)
	case a.Verdict == engine.Broken:
		why = sentences.NotAlways + ": viz check shows one"
	}
	if v.Reason != "" {
		why = v.Reason + "; " + why
	}
	return v.Outcome, why
}
