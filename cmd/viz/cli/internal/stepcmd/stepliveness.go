package stepcmd

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/sentences"
)

// maxStepStates limits each search of a whole setup by viz step. A time limit would make the output
// depend on the machine.
const maxStepStates = 500_000

// newStepSearch returns a function that searches each setup once, up to maxStepStates states.
func newStepSearch(ctx context.Context) func(engine.Setup) explore.Result {
	results := map[engine.Setup]explore.Result{}
	return func(setup engine.Setup) explore.Result {
		if _, ok := results[setup]; !ok {
			results[setup] = explore.Search(ctx, setup.Machine(), explore.Options{MaxStates: maxStepStates})
		}
		return results[setup]
	}
}

// livenessResult is the search result for a setup's liveness properties, which one run cannot prove.
type livenessResult struct {
	explore.Result
	isStored  bool
	untrusted explore.Result // a stored result that may be of another model
}

// findLivenessResult returns the stored result of setup if it is current, and otherwise calls search. It
// returns the zero value if the setup has no liveness property.
func findLivenessResult(setup engine.Setup, search func(engine.Setup) explore.Result) livenessResult {
	m := setup.Machine()
	if !slices.ContainsFunc(m.Check(m.Start()), func(v engine.PropertyStatus) bool { return v.Kind == engine.KindEventually }) {
		return livenessResult{}
	}
	stored, ok := results.Read(setup.Scenario())[setup]
	if ok && setup.Scenario().VerdictsAreCurrent {
		return livenessResult{Result: stored, isStored: true}
	}
	return livenessResult{Result: search(setup), untrusted: stored}
}

// verdictAndReason returns the result and the reason to print for the liveness property of v. The result is
// Holds if the search l proved the property, or if the property does not apply. Otherwise it is v.Outcome.
func (l livenessResult) verdictAndReason(v engine.PropertyStatus) (engine.Outcome, string) {
	why := sentences.OnlySearch + ": viz check"
	earlier, _ := l.untrusted.Answer(v.Property)
	switch a, _ := l.Answer(v.Property); {
	case v.Inapplicable != "":
		return engine.Holds, "does not apply: " + v.Inapplicable
	case a.Verdict == engine.Holds && l.isStored:
		return engine.Holds, l.Sentence(a) + ", by an earlier search"
	case a.Verdict == engine.Holds:
		return engine.Holds, l.Sentence(a)
	case a.Verdict == engine.Violated || earlier.Verdict == engine.Violated: // a stored counterexample has been replayed
		why = sentences.NotAlways + ": viz check shows one"
	case earlier.Verdict == engine.Holds:
		why = "an earlier search found no violation, but is too large and was not repeated: viz check"
	}
	if v.Reason != "" {
		why = v.Reason + "; " + why
	}
	return v.Result, why
}
