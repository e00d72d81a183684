package continuation

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
)

// PastBound continues a run from the end of its tail, if a bound with [engine.Budget.Again] has stopped it there. It
// raises the bound by one, which must change a value.
func PastBound(backend analysis.Backend, run *analysis.ExtendedRun) Continuation {
	raised, bound, ok := raise(backend, run)
	end := run.Trace.Len()
	if !ok || len(engine.Diff(run.Trace.View(end), raised.Trace.View(raised.Trace.Len()))) == 0 {
		return Continuation{}
	}
	c := of(raised)
	c.Raised = bound
	c.Left = end
	c.From = end
	return c
}

// NeededBound returns the bound that would have stopped a run short if it had been lower by one, or zero.
func NeededBound(backend analysis.Backend, run *analysis.ExtendedRun) engine.Budget {
	for _, bound := range run.Setup.Scenario().Budgets {
		if lower, ok := move(run.Setup, bound, -1); ok && backend.Extend(lower, run.Schedule).Stop == analysis.AtModelBound {
			return bound
		}
	}
	return engine.Budget{}
}

// raise returns a run that has stopped at a bound, continued with that bound higher by one.
func raise(backend analysis.Backend, run *analysis.ExtendedRun) (raised *analysis.ExtendedRun, bound engine.Budget, ok bool) {
	if run.Stop != analysis.AtModelBound {
		return nil, bound, false
	}
	for _, bound := range run.Setup.Scenario().Budgets {
		higher, ok := move(run.Setup, bound, +1)
		if !ok {
			continue
		}
		if raised := backend.Extend(higher, run.Schedule); raised.Trace.Len() > run.Trace.Len() {
			return raised, bound, true
		}
	}
	return nil, bound, false
}

// move returns a setup with the next or the previous choice for a bound. ok is false unless the bound has
// [engine.Budget.Again], and the model has such a setup.
func move(setup engine.Setup, bound engine.Budget, by int) (moved engine.Setup, ok bool) {
	settings := setup.Scenario().Settings
	i := slices.IndexFunc(settings, func(sw engine.Switch) bool { return sw.Key == bound.Setting })
	if i < 0 || bound.Again == (engine.Again{}) {
		return moved, false
	}
	choices := settings[i].Choices
	next := by + slices.IndexFunc(choices, func(o engine.Option) bool { return setup.Is(bound.Setting, o.Key) })
	if next < 0 || next == len(choices) {
		return moved, false
	}
	moved, err := setup.With(engine.Assignment{Key: bound.Setting, Choice: choices[next].Key})
	return moved, err == nil
}
