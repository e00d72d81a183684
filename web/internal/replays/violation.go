package replays

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
)

const (
	maxViolations      = 100    // results that are cached
	maxViolationStates = 20_000 // of one search, as for an outlook
)

// An invariant names one property of a setup.
type invariant struct {
	setup    engine.Setup
	property string
}

// Violation returns a shortest run of a setup that violates an invariant. Unlike an outlook, it looks past the failures
// of other properties. It returns nil if a short search finds no such run, if the backend does not search now, and for a
// liveness property.
func (s *Backend) Violation(setup engine.Setup, property string) (events engine.Schedule) {
	start := s.Replay(setup, nil)
	isInvariant := func(v engine.PropertyStatus) bool {
		return v.Property == property && v.Kind == engine.KindAlways && v.Result != engine.Violated
	}
	name := slices.IndexFunc(start.Steps[0].Properties, isInvariant)
	if name < 0 || !s.maySearch() {
		return nil
	}
	search := func(ctx context.Context) (engine.Schedule, error) {
		var found explore.FailureResult
		var err error
		query := explore.FailureQuery{From: start.Steps[0].State, Properties: []int{name}, MaxStates: maxViolationStates}
		_ = engine.CatchPanic(func() { found, err = explore.FindFailure(ctx, start.Machine, query) }) // the outlook reports a panic
		return found.Counterexample, err
	}
	events, s.err = s.cache.violations.Get(s.ctx, s.mode, invariant{setup, property}, search)
	return events
}
