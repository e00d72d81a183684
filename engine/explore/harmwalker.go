package explore

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// Bounds of the runs that look for harm.
const (
	harmSeed     = 1
	harmRunDepth = 48     // random events before the tail
	harmTrimming = 20_000 // events that shortening one way may replay
	harmSamples  = 3      // ways that are shortened, of which the shortest is kept
)

// harmWalker makes runs until one does harm.
type harmWalker struct {
	*walker
	machine engine.Machine
	query   HarmQuery
}

// harmfulRun is a run that breaks a rule. If that is an eventually-rule, the events lack the tail.
type harmfulRun struct {
	events []int
	rule   int
}

func newHarmWalker(m engine.Machine, q HarmQuery) *harmWalker {
	w := newWalker(m, m.Check(q.From))
	w.start, w.judged, w.usedUp = q.From, q.Rules, q.UsedUp
	return &harmWalker{w, m, q}
}

// find adds a short way to the result, if a guide or a random run has one.
func (w *harmWalker) find(ctx context.Context, r *HarmResult) {
	found := w.followGuides(ctx)
	for ; found == nil && r.Runs < w.query.Runs && !yield.Stopped(ctx); r.Runs++ {
		w.walk(harmSeed, r.Runs, harmRunDepth)
		if run, ok := w.harm(); ok {
			found = append(found, run)
		}
	}
	slices.SortStableFunc(found, func(a, b harmfulRun) int { return len(a.events) - len(b.events) })
	for _, run := range found[:min(len(found), harmSamples)] {
		if way := w.trim(run); r.Way == nil || len(way) < len(r.Way) {
			r.Way, r.Rule = way, run.rule
		}
	}
}

// followGuides returns the harmful runs among the tail of the first state and the ends of the guides.
// The state may lie anywhere along a guide, so every end is tried.
func (w *harmWalker) followGuides(ctx context.Context) (found []harmfulRun) {
	try := func(events []int) {
		w.play(events)
		if len(w.events) == 0 && len(events) > 0 {
			return
		}
		w.tail()
		run, ok := w.harm()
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
			if w.begin(); w.cursor.Allows(events[i]) {
				try(events[i:])
			}
		}
	}
	return found
}

// play makes a run of those events that can happen, without a tail.
func (w *harmWalker) play(events []int) {
	w.begin()
	for _, event := range events {
		if w.cursor.Allows(event) {
			w.step(event)
		}
	}
}

// harm returns the walker's run up to its first harm, and false if it does none.
func (w *harmWalker) harm() (run harmfulRun, ok bool) {
	first := undecided
	for _, rule := range w.judged {
		step := w.decidedAt[rule]
		if step == undecided || first != undecided && step >= first {
			continue
		}
		if first = step; w.rules[rule].Kind == engine.KindEventually {
			step = w.random
		}
		run = harmfulRun{slices.Clone(w.events[:step]), rule}
	}
	return run, first != undecided
}

// trim takes events out of a run as long as its first harm stays one of the same rule.
func (w *harmWalker) trim(run harmfulRun) engine.Schedule {
	t := trimmer{budget: harmTrimming}
	t.try = func(events []int) ([]int, bool) {
		if w.play(events); w.rules[run.rule].Kind == engine.KindEventually {
			w.tail()
			t.budget -= len(w.events) - w.random
		}
		shorter, ok := w.harm()
		return shorter.events, ok && shorter.rule == run.rule
	}
	way := engine.Schedule{}
	for _, event := range t.withoutPairs(t.minimal(run.events)) {
		way = append(way, w.machine.Events()[event].Event)
	}
	return way
}
