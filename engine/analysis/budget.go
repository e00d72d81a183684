package analysis

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
)

// haltedAt tells whether a fault or a bound has halted the system at a step. On pages, a final wait counts too.
func (f *Forecast) haltedAt(step int) condition {
	switch halt, wait := f.halt(f.Trace.Steps[step].State), f.finalWait(); {
	case !wait.holds || step < f.Trace.Len():
		return halt
	case halt.holds:
		return stated(halt.words + ", so " + sayWaitsFor + wait.words)
	default:
		return stated(sayWaitsFor + wait.words)
	}
}

// endsAlive reports whether the tail is complete, and leaves a system that has not halted.
func (f *Forecast) endsAlive() bool { return f.isTailComplete() && !f.haltedAt(f.Trace.Len()).holds }

// limitsAfter tells whether a bound alone refuses an event after a move or in its tail, and whether
// the system has halted where that tail ends.
func (d *declarations) limitsAfter(w *walker, from move) (spent, halted condition) {
	if d.declared.Spent == nil && d.declared.Halted == nil {
		return spent, halted
	}
	tail, _, _ := w.extendFairly([]move{from})
	path := slices.Insert(tail, 0, from)
	for i := 0; i < len(path) && !spent.holds; i++ {
		spent = d.spentBounds(path[i].state)
	}
	return spent, d.halt(path[len(path)-1].state)
}

// A refundable state counts the faults of its run, as that of package cluster does.
type refundable interface {
	Refund() (state engine.State, bounds string)
}

// boundsBehindSafety tells whether it may rest on bounds that no failure can follow a node. Unless the
// scenario declares Spent, it does if a search that gets the run's faults back cannot rule a failure out.
func (s *search) boundsBehindSafety(f *Forecast, safe node, wantsWidest bool) condition {
	counted, ok := safe.state.(refundable)
	if !ok || f.declared.Spent != nil {
		return f.boundsSpentAhead(s.walker, safe.state, wantsWidest)
	}
	refunded, bounds := counted.Refund()
	if bounds == "" {
		return condition{}
	}
	staysSafe := resultOrZero(func() bool { // beyond its bounds, a model may overflow
		found, err := explore.FindHarm(s.ctx, f.Trace.Machine, s.newHarmQuery(node{refunded, safe.met}, 0))
		return err == nil && found.IsSafe
	})
	if staysSafe {
		return condition{}
	}
	return stated(bounds)
}

// boundsSpentAhead tells whether bounds refuse an event in one of the first maxBudgetStates states
// that can follow from another. It stops at the first such state, unless the widest list is wanted.
func (d *declarations) boundsSpentAhead(w *walker, from engine.State, wantsWidest bool) (spent condition) {
	if d.declared.Spent == nil {
		return condition{}
	}
	queue, seen, events := []engine.State{from}, map[engine.State]bool{from: true}, w.allEvents()
	for i := 0; i < min(len(queue), maxBudgetStates); i++ {
		spent = widerBounds(spent, d.spentBounds(queue[i]))
		if spent.holds && !wantsWidest {
			break
		}
		for _, m := range w.successors(queue[i], events) {
			if !seen[m.state] {
				queue, seen[m.state] = append(queue, m.state), true
			}
		}
	}
	return spent
}

// allEvents returns the index of every event, faults included.
func (w *walker) allEvents() []int {
	all := make([]int, len(w.events))
	for i := range all {
		all[i] = i
	}
	return all
}
