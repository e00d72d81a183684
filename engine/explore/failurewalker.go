package explore

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/explore/internal/walk"
	"interleave/engine/internal/yield"
)

// Limits of the runs that look for a failure.
const (
	failureSeed     = 1
	failureRunDepth = 60     // random events before the tail
	maxTrimEvents   = 20_000 // events that shortening one counterexample may replay
	failureSamples  = 3      // how many failing runs are shortened; the shortest result is kept
)

// failureWalker looks for a failure by replaying known runs and by making random ones.
type failureWalker struct {
	*walk.Walker
	machine engine.Machine
	query   FailureQuery
}

// failingRun is a run that violates a property. For an eventually-property, events does not include the tail.
type failingRun struct {
	events   []int
	property int
}

func newFailureWalker(m engine.Machine, q FailureQuery) *failureWalker {
	w := walk.New(m, m.Check(q.From))
	w.Start = q.From
	w.Watched = q.Properties
	w.UsedUp = q.UsedUp
	return &failureWalker{w, m, q}
}

// findPathToFailure tries the failing schedules in w.query.KnownRuns, and then random runs. If one
// fails, it shortens it and sets r.Counterexample and r.Property. It counts the random runs in r.Runs.
func (w *failureWalker) findPathToFailure(ctx context.Context, r *FailureResult) {
	found := w.tryKnownFailingRuns(ctx)
	for ; found == nil && r.Runs < w.query.Runs && !yield.Stopped(ctx); r.Runs++ {
		w.RandomRun(failureSeed, r.Runs, failureRunDepth)
		if run, ok := w.prefixToFirstFailure(); ok {
			found = append(found, run)
		}
	}
	slices.SortStableFunc(found, func(a, b failingRun) int { return len(a.events) - len(b.events) })
	for _, run := range found[:min(len(found), failureSamples)] {
		counterexample := w.shortenRun(run)
		if r.Counterexample == nil || len(counterexample) < len(r.Counterexample) {
			r.Counterexample = counterexample
			r.Property = run.property
		}
	}
}

// tryKnownFailingRuns replays the empty run and every suffix of each schedule in w.query.KnownRuns,
// each with its tail, and returns those that fail. It tries every suffix because the first state
// may lie anywhere along such a schedule.
func (w *failureWalker) tryKnownFailingRuns(ctx context.Context) (found []failingRun) {
	try := func(events []int) {
		w.ReplayEnabled(events)
		if len(w.Events) == 0 && len(events) > 0 {
			return
		}
		w.RunTail()
		run, ok := w.prefixToFirstFailure()
		if ok && !slices.ContainsFunc(found, func(other failingRun) bool { return slices.Equal(other.events, run.events) }) {
			found = append(found, run)
		}
	}
	try(nil)
	for _, known := range w.query.KnownRuns {
		var events []int
		for _, e := range known {
			if n, ok := w.machine.Find(string(e)); ok && w.machine.Events()[n].Absent == "" {
				events = append(events, n)
			}
		}
		for i := 0; i < len(events) && !yield.Stopped(ctx); i++ {
			if w.CanBeginWith(events[i]) {
				try(events[i:])
			}
		}
	}
	return found
}

// prefixToFirstFailure returns the walker's run up to its first failure, and false if it does not fail.
func (w *failureWalker) prefixToFirstFailure() (run failingRun, ok bool) {
	first := walk.Undecided
	for _, property := range w.Watched {
		step := w.InevitableAt[property]
		if step == walk.Undecided || first != walk.Undecided && step >= first {
			continue
		}
		first = step
		if w.Properties[property].Kind == engine.KindEventually {
			step = w.TailStart
		}
		run = failingRun{slices.Clone(w.Events[:step]), property}
	}
	return run, first != walk.Undecided
}

// shortenRun removes events from a run as long as its first failure still violates the same property. For an
// eventually-property, the result includes the tail.
func (w *failureWalker) shortenRun(run failingRun) engine.Schedule {
	t := trimmer{eventsLeft: maxTrimEvents}
	t.try = func(events []int) ([]int, bool) {
		w.ReplayEnabled(events)
		if w.Properties[run.property].Kind == engine.KindEventually {
			w.RunTail()
			t.eventsLeft -= len(w.Events) - w.TailStart
		}
		shorter, ok := w.prefixToFirstFailure()
		return shorter.events, ok && shorter.property == run.property
	}
	w.ReplayEnabled(t.removePairs(t.minimize(run.events)))
	if w.Properties[run.property].Kind == engine.KindEventually {
		w.RunTail()
	}
	counterexample := engine.Schedule{}
	for _, event := range w.Events {
		counterexample = append(counterexample, w.machine.Events()[event].Event)
	}
	return counterexample
}
