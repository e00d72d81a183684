package analysis

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
)

// haltedAt tells whether a fault or a bound has halted the system at a step. On pages, the last step of the tail also
// counts as halted if the run waits there for the reader: see finalWait.
func (ext *ExtendedRun) haltedAt(step int) condition {
	halt := ext.halt(ext.Trace.Steps[step].State)
	wait := ext.finalWait()
	switch {
	case !wait.holds || step < ext.Trace.Len():
		return halt
	case ext.awaited.needsSetting:
		return stated(halt.words + ", so " + sayWaitsFor + wait.words + sayNeedsSetting)
	case halt.holds:
		return stated(halt.words + ", so " + sayWaitsFor + wait.words)
	default:
		return stated(sayWaitsFor + wait.words)
	}
}

// endsAlive reports whether the tail ends at rest or in a loop, in a system that has not halted.
func (ext *ExtendedRun) endsAlive() bool {
	return ext.isTailComplete() && !ext.haltedAt(ext.Trace.Len()).holds
}

// limitsAfter follows a move and its tail. spent tells whether, in any of those states, an event is refused only
// because of a bound. halted tells whether the system has halted at the end of the tail.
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

// A refundable state counts the faults of its run, as the state of package cluster does. Refund returns the same
// state as if those faults had not been counted, so that they can happen again. It also names their bounds.
type refundable interface {
	Refund() (state engine.State, bounds string)
}

// boundsBehindSafety tells whether a node from which nothing can fail may be safe only because of the model's
// bounds. For example, the bug needs a crash, and the run has used up the one crash that the model allows.
//
// If the scenario declares Spent, or the state is not refundable, it asks boundsSpentAhead. Otherwise it makes the
// run's faults available again and repeats the search. The bounds matter unless that search also rules out a failure.
func (s *search) boundsBehindSafety(f *ExtendedRun, safe node, wantsWidest bool) condition {
	counted, ok := safe.state.(refundable)
	if !ok || f.declared.Spent != nil {
		return f.boundsSpentAhead(s.walker, safe.state, wantsWidest)
	}
	refunded, bounds := counted.Refund()
	if bounds == "" {
		return condition{}
	}
	staysSafe := resultOrZero(func() bool { // beyond its bounds, a model may overflow
		found, err := explore.FindFailure(s.ctx, f.Trace.Machine, s.newFailureQuery(node{refunded, safe.met}, 0))
		return err == nil && found.IsSafe
	})
	if staysSafe {
		return condition{}
	}
	return stated(bounds)
}

// boundsSpentAhead tells whether a bound refuses an event in any of the first maxBoundStates states that are
// reachable from the given state. It stops at the first such state. If wantsWidest is set, it goes on and returns the
// longest list of bounds.
func (d *declarations) boundsSpentAhead(w *walker, from engine.State, wantsWidest bool) (spent condition) {
	if d.declared.Spent == nil {
		return condition{}
	}
	queue := []engine.State{from}
	seen := map[engine.State]bool{from: true}
	events := w.allEvents()
	for i := 0; i < min(len(queue), maxBoundStates); i++ {
		spent = widerBounds(spent, d.spentBounds(queue[i]))
		if spent.holds && !wantsWidest {
			break
		}
		for _, m := range w.successors(queue[i], events) {
			if !seen[m.state] {
				queue = append(queue, m.state)
				seen[m.state] = true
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
