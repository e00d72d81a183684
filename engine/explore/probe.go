package explore

import (
	"cmp"
	"context"

	"interleave/engine"
)

// These limit the checks that a simulation makes for mistakes in the model, such as a guard that reads
// a package variable.
const (
	probedStates = 2000
	auditedRuns  = 10
	auditedSteps = 1000
)

// auditFirstStates runs a small search from the start, and panics if that finds a mistake in the
// model.
func (s *simulation) auditFirstStates() {
	if r := Search(context.Background(), s.machine, Options{MaxStates: probedStates, Threads: 1}); r.Panic != nil {
		panic(r.Panic)
	}
}

// auditState searches one step from state, and panics if that finds a mistake in the model. events
// is the path to state, for the failure's message.
func (s *simulation) auditState(state engine.State, events []int) {
	r := Search(context.Background(), s.machine, Options{From: state, MaxDepth: 1, Threads: 1})
	if r.Panic == nil {
		return
	}
	codes := make([]string, len(events))
	for i, e := range events {
		codes[i] = s.machine.Events()[e].Code
	}
	panic(r.Panic.Behind(codes))
}

// replayAndAudit replays events and returns the last state. It panics if a one-step search finds a
// mistake in the model at the last two states, or before an event that is not yet in the set seen.
// It adds the events to that set.
func (s *simulation) replayAndAudit(events []int, seen map[int]bool) engine.State {
	state := s.machine.Start()
	for n, event := range events {
		if !seen[event] || n == len(events)-1 {
			seen[event] = true
			s.auditState(state, events[:n])
		}
		state, _, _ = s.machine.Step(state, event)
	}
	s.auditState(state, events)
	return state
}

// checkRunsRepeatable repeats the first few random runs, and panics unless replaying each run's
// events ends in the same state.
func (s *simulation) checkRunsRepeatable() {
	w := s.newWalker()
	seen := map[int]bool{}
	steps := 0
	for run := 0; run < min(s.total.runs, auditedRuns) && steps < auditedSteps; run++ {
		w.RandomRun(s.options.Seed, run, s.options.MaxDepth)
		if s.replayAndAudit(w.Events, seen) != w.State() {
			panic(nondeterminismPanic())
		}
		steps += len(w.Events)
	}
}

// nondeterminismPanic returns the failure for a model that gives different results for the same
// events.
func nondeterminismPanic() *engine.Panic {
	return engine.PanicFrom("a random run ends differently when it is repeated: let guards, effects and properties read only the state, and let only effects change it")
}

// locatePanic repeats the random run in which the model panicked, and returns the failure with
// the events that lead to it.
func (s *simulation) locatePanic() *engine.Panic {
	w := s.newWalker()
	if engine.CatchPanic(func() { w.RandomRun(s.options.Seed, s.total.failedRun, s.options.MaxDepth) }) == nil {
		return s.total.panicked
	}
	return s.locatePanicByReplay(s.total.panicked, w.Events)
}

// locatePanicByReplay replays events and searches one step further, to repeat the panic behind f.
// It returns a failure that names the panicking function and the events before it, or f if nothing
// panics this time.
func (s *simulation) locatePanicByReplay(f *engine.Panic, events []int) *engine.Panic {
	located := engine.CatchPanic(func() {
		trace := engine.Replay(s.machine, s.toSchedule(events))
		s.auditState(trace.Steps[trace.Len()].State, events)
	})
	return cmp.Or(located, f)
}
