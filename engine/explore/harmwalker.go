package explore

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// Bounds of the runs that look for harm.
const (
	harmSeed       = 1
	harmRunDepth   = 60     // random events before the tail
	harmTrimBudget = 20_000 // events that shortening one way may replay
	harmSamples    = 3      // how many harmful runs are shortened; the shortest result is kept
)

// harmWalker looks for harm by replaying known runs and by making random ones.
type harmWalker struct {
	*walker
	machine engine.Machine
	query   HarmQuery
}

// harmfulRun is a run that breaks a rule. For an eventually-rule, events does not include the tail.
type harmfulRun struct {
	events []int
	rule   int
}

func newHarmWalker(m engine.Machine, q HarmQuery) *harmWalker {
	w := newWalker(m, m.Check(q.From))
	w.start = q.From
	w.watched = q.Rules
	w.usedUp = q.UsedUp
	return &harmWalker{w, m, q}
}

// findPathToHarm tries the known harmful schedules in w.query.Guides, and then random runs. If one
// does harm, it shortens it and sets r.Way and r.Rule. It counts the random runs in r.Runs.
func (w *harmWalker) findPathToHarm(ctx context.Context, r *HarmResult) {
	found := w.tryKnownHarmfulRuns(ctx)
	for ; found == nil && r.Runs < w.query.Runs && !yield.Stopped(ctx); r.Runs++ {
		w.randomRun(harmSeed, r.Runs, harmRunDepth)
		if run, ok := w.prefixToFirstHarm(); ok {
			found = append(found, run)
		}
	}
	slices.SortStableFunc(found, func(a, b harmfulRun) int { return len(a.events) - len(b.events) })
	for _, run := range found[:min(len(found), harmSamples)] {
		way := w.shortenRun(run)
		if r.Way == nil || len(way) < len(r.Way) {
			r.Way = way
			r.Rule = run.rule
		}
	}
}

// tryKnownHarmfulRuns replays the empty run and every suffix of each schedule in w.query.Guides,
// each with its tail, and returns those that do harm. It tries every suffix because the first state
// may lie anywhere along such a schedule.
func (w *harmWalker) tryKnownHarmfulRuns(ctx context.Context) (found []harmfulRun) {
	try := func(events []int) {
		w.replayEnabled(events)
		if len(w.events) == 0 && len(events) > 0 {
			return
		}
		w.runTail()
		run, ok := w.prefixToFirstHarm()
		if ok && !slices.ContainsFunc(found, func(other harmfulRun) bool { return slices.Equal(other.events, run.events) }) {
			found = append(found, run)
		}
	}
	try(nil)
	for _, guide := range w.query.Guides {
		var events []int
		for _, e := range guide {
			if n, ok := w.machine.Find(string(e)); ok && w.machine.Events()[n].Absent == "" {
				events = append(events, n)
			}
		}
		for i := 0; i < len(events) && !yield.Stopped(ctx); i++ {
			w.reset()
			if w.cursor.Allows(events[i]) {
				try(events[i:])
			}
		}
	}
	return found
}

// replayEnabled replays events from the start, skipping disabled ones. It adds no tail.
func (w *harmWalker) replayEnabled(events []int) {
	w.reset()
	for _, event := range events {
		if w.cursor.Allows(event) {
			w.applyEvent(event)
		}
	}
}

// prefixToFirstHarm returns the walker's run up to its first harm, and false if it does none.
func (w *harmWalker) prefixToFirstHarm() (run harmfulRun, ok bool) {
	first := undecided
	for _, rule := range w.watched {
		step := w.decidedAt[rule]
		if step == undecided || first != undecided && step >= first {
			continue
		}
		first = step
		if w.rules[rule].Kind == engine.KindEventually {
			step = w.tailStart
		}
		run = harmfulRun{slices.Clone(w.events[:step]), rule}
	}
	return run, first != undecided
}

// shortenRun removes events from a run as long as its first harm still breaks the same rule. For an
// eventually-rule, the result includes the tail.
func (w *harmWalker) shortenRun(run harmfulRun) engine.Schedule {
	t := trimmer{budget: harmTrimBudget}
	t.try = func(events []int) ([]int, bool) {
		w.replayEnabled(events)
		if w.rules[run.rule].Kind == engine.KindEventually {
			w.runTail()
			t.budget -= len(w.events) - w.tailStart
		}
		shorter, ok := w.prefixToFirstHarm()
		return shorter.events, ok && shorter.rule == run.rule
	}
	w.replayEnabled(t.removePairs(t.minimize(run.events)))
	if w.rules[run.rule].Kind == engine.KindEventually {
		w.runTail()
	}
	way := engine.Schedule{}
	for _, event := range w.events {
		way = append(way, w.machine.Events()[event].Event)
	}
	return way
}
