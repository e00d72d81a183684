package steprun

import (
	"slices"

	"interleave/engine"
	"interleave/web/internal/faults"
)

// A HaltTest is a model's [engine.Ending.Halted], which says why the system cannot go on by itself in a state. It
// is nil if the model declares none.
type HaltTest func(engine.State) string

// NewHaltTest returns the test that the model declares for a setup.
func NewHaltTest(setup engine.Setup) (test HaltTest) {
	if ending := setup.Scenario().Ending; ending != nil {
		_ = engine.CatchPanic(func() { test = ending(setup).Halted }) // a panic is reported when the run is analysed
	}
	return test
}

// Holds reports whether the system cannot go on by itself in a state, for example because its leader has crashed.
func (test HaltTest) Holds(state engine.State) (isHalted bool) {
	if test != nil {
		_ = engine.CatchPanic(func() { isHalted = test(state) != "" })
	}
	return isHalted
}

// InjectedElection returns an election at a node that would let the halted system go on, but that the run's
// settings do not allow. Choosing it changes the setting too. The result is nil if there is no such election, or
// if the page changes no settings.
func (r *Run) InjectedElection(node string) *LinkedEvent {
	for _, f := range r.Injections() {
		if f.Event.Component != node {
			continue
		}
		if run, ok := r.replayElection(f); ok {
			e := r.Inject(f)
			e.Words = run.Words(run.Len())
			return &e
		}
	}
	return nil
}

// replayElection replays r up to the step shown, and then f, with the setting that f needs. endsHalt
// reports whether f is an election that can happen there and lets the system go on.
func (r *Run) replayElection(f faults.Injection) (run engine.Trace, endsHalt bool) {
	if f.Reason != "" || !IsElection(f.Event) {
		return run, false
	}
	_ = engine.CatchPanic(func() { // a panic is reported if the reader opens that setup
		untilShown := r.addr.Truncated()             // without the steps after the one shown
		from := r.replays.Carry(untilShown, f.Setup) // the same run, with the setting that f needs
		run = r.replays.Replay(f.Setup, append(slices.Clip(from.Schedule), f.Event.Event))
		endsHalt = !NewHaltTest(f.Setup).Holds(run.Steps[run.Len()].State)
	})
	return run, endsHalt
}
