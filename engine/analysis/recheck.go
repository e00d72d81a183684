package analysis

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
)

// Rechecking is like [Searching], but distrusts the stored proofs of a scenario without
// [engine.Scenario.VerdictsAreCurrent]. If an outlook would depend on such a proof, it calls search to check the
// whole setup again. It may do so more than once. If the new result is incomplete and decides nothing, the outlook
// stays [FailureImpossible], has no sign, and says that the search was not repeated.
func Rechecking(ctx context.Context, search func(engine.Setup) explore.Result) Backend {
	return recheckingBackend{searchingBackend{ctx: ctx}, search}
}

type recheckingBackend struct {
	searchingBackend
	search func(engine.Setup) explore.Result
}

func (s recheckingBackend) LookAhead(l OutlookQuery) *OutlookResult {
	stored := s.searchingBackend.LookAhead(l)
	if stored == nil || !stored.isSetupSafe || l.setup.Scenario().VerdictsAreCurrent {
		return stored
	}
	whole := s.search(l.setup)
	seen, err := l.searchGiven(s.ctx, whole, false)
	switch {
	case err != nil:
		return nil
	case seen.isSafe || seen.path.events != nil || seen.panicked != nil:
		return seen
	case supersedesStored(l.setup, whole):
		return seen
	}
	stored.isUnrepeated = true
	return stored
}

// supersedesStored reports whether a new search of setup is complete, or has found something that the
// stored one did not.
func supersedesStored(setup engine.Setup, r explore.Result) bool {
	stored, _ := results.Find(setup)
	isNewViolation := func(a explore.PropertyResult) bool {
		was, _ := stored.Answer(a.Name)
		return a.Verdict == engine.Violated && was.Verdict != engine.Violated
	}
	return r.Complete || r.Panic != nil || slices.ContainsFunc(r.Answers, isNewViolation)
}
