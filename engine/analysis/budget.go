package analysis

import (
	"iter"
	"slices"

	"interleave/engine"
)

// callStateText returns words(state), or "" if words is nil or panics.
func callStateText(words func(engine.State) string, state engine.State) string {
	if words == nil {
		return ""
	}
	return resultOrZero(func() string { return words(state) })
}

// haltedAt returns a clause such as "every OM is down" if a fault or a budget has halted the system
// at a step, and otherwise "".
func (f *Forecast) haltedAt(step int) string {
	return callStateText(f.declared.Halted, f.Trace.Steps[step].State)
}

// endsAlive reports whether the tail is complete, and leaves a system that has not halted.
func (f *Forecast) endsAlive() bool { return f.isTailComplete() && f.haltedAt(f.Trace.Len()) == "" }

// limitsAfter returns the budget that alone refuses an event after a move or in its tail, and how
// the system has halted where that tail ends. Each is "" if it does not apply.
func (f *Forecast) limitsAfter(w *walker, from move) (spent, halted string) {
	if f.declared.Spent == nil && f.declared.Halted == nil {
		return "", ""
	}
	tail, _, _ := w.extendFairly([]move{from})
	path := slices.Insert(tail, 0, from)
	for _, m := range path {
		if spent = callStateText(f.declared.Spent, m.state); spent != "" {
			break
		}
	}
	return spent, callStateText(f.declared.Halted, path[len(path)-1].state)
}

// budgetsSpentAhead returns the longest list of budgets that refuse an event in a state that can
// follow from another, or "" if it finds none.
func (f *Forecast) budgetsSpentAhead(w *walker, from engine.State) (most string) {
	for spent := range f.spentBudgets(w, from) {
		if len(spent) > len(most) {
			most = spent
		}
	}
	return most
}

// isBudgetSpentAhead reports whether budgetsSpentAhead finds any. It stops at the first.
func (f *Forecast) isBudgetSpentAhead(w *walker, from engine.State) bool {
	for range f.spentBudgets(w, from) {
		return true
	}
	return false
}

// spentBudgets yields the budgets that refuse an event, for each state that has some among the
// first maxBudgetStates that can follow from another.
func (f *Forecast) spentBudgets(w *walker, from engine.State) iter.Seq[string] {
	return func(yield func(string) bool) {
		if f.declared.Spent == nil {
			return
		}
		queue, seen, events := []engine.State{from}, map[engine.State]bool{from: true}, w.allEvents()
		for i := 0; i < min(len(queue), maxBudgetStates); i++ {
			if spent := callStateText(f.declared.Spent, queue[i]); spent != "" && !yield(spent) {
				return
			}
			for _, m := range w.successors(queue[i], events) {
				if !seen[m.state] {
					queue, seen[m.state] = append(queue, m.state), true
				}
			}
		}
	}
}

// allEvents returns the index of every event, faults included.
func (w *walker) allEvents() []int {
	all := make([]int, len(w.events))
	for i := range all {
		all[i] = i
	}
	return all
}
