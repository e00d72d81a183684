package analysis

import (
	"slices"

	"interleave/engine"
	"interleave/engine/internal/turns"
)

// maxFairEvents bounds a tail. The reports need about 20 events.
const maxFairEvents = 500

// Stop says why a tail ends.
type Stop string

// The ends of a tail.
const (
	AtRest        Stop = "rest"    // no fair event can happen
	InLoop        Stop = "loop"    // it would only repeat itself
	AtLengthLimit Stop = "bound"   // it has reached its greatest length
	AtModelBound  Stop = "budget"  // a liveness property is unmet only because the run has reached a bound of the model
	ModelFailed   Stop = "failure" // the model panics, so there is no tail
)

// move is an event with the state that it leads to.
type move struct {
	event int
	state engine.State
}

// walker extends a run by fair events, in round-robin order.
type walker struct {
	quiet  engine.Quiet
	events []engine.EventInfo
	order  turns.Order
}

func newWalker(m engine.Machine) *walker {
	return &walker{quiet: engine.NewQuiet(m), events: m.Events(), order: turns.Of(m)}
}

// Continue extends a trace with its tail. From step settled on, the result is at rest or in a loop.
// settled is -1 if the tail reaches its length limit first.
func Continue(trace engine.Trace) (continued engine.Trace, settled int) {
	w := newWalker(trace.Machine)
	tail, stop, loop := w.extendFairly(w.trailingFairMoves(trace.Steps))
	continued = trace.Further(w.toSchedule(tail))
	if stop == AtLengthLimit {
		return continued, -1
	}
	return continued, loopStart(continued, loop) - 1
}

// loopStart returns the first step of the loop that ends the trace, given the number of events in
// the loop. For 0 events it returns t.Len()+1.
func loopStart(t engine.Trace, events int) int {
	n := t.Len() + 1
	for events > 0 {
		n--
		if t.Steps[n].Happened() {
			events--
		}
	}
	return n
}

// toSchedule returns the events of some moves.
func (w *walker) toSchedule(moves []move) (events engine.Schedule) {
	for _, m := range moves {
		events = append(events, w.events[m.event].Event)
	}
	return events
}

// successors returns a move for each of the given events that is enabled in state.
func (w *walker) successors(state engine.State, events []int) (all []move) {
	const usualMoves = 8
	w.quiet.Successors(state, events, func(event int, next engine.State) bool {
		if all == nil {
			all = make([]move, 0, usualMoves)
		}
		all = append(all, move{event, next})
		return true
	})
	return all
}

// firstSuccessor returns the move of the first of the events that can happen, and false if none can.
func (w *walker) firstSuccessor(state engine.State, events []int) (first move, ok bool) {
	w.quiet.Successors(state, events, func(event int, next engine.State) bool {
		first = move{event, next}
		ok = true
		return false
	})
	return first, ok
}

// trailingFairMoves returns the fair moves at the end of the given steps, preceded by the last
// unfair move or the initial state.
func (w *walker) trailingFairMoves(steps []engine.Step) []move {
	var path []move
	for n := len(steps) - 1; n >= 0; n-- {
		if s := &steps[n]; s.Happened() {
			path = append(path, move{s.Event, s.State})
			if n == 0 || !w.events[s.Event].Fair {
				break
			}
		}
	}
	slices.Reverse(path)
	return path
}

// extendFairly adds fair events to path, which must not be empty, until the system rests, loops or
// reaches maxFairEvents. It returns the added moves, why they end, and the loop's length or 0.
func (w *walker) extendFairly(path []move) (tail []move, stop Stop, loop int) {
	for own := len(path); ; {
		last := path[len(path)-1]
		next, ok := w.firstSuccessor(last.state, w.order.After(last.event))
		if !ok {
			return path[own:], AtRest, 0
		}
		loop = w.loopLength(path)
		if loop > 0 {
			return path[own:], InLoop, loop
		}
		if len(path)-own == maxFairEvents {
			return path[own:], AtLengthLimit, 0
		}
		path = append(path, next)
	}
}

// loopLength returns the length of the shortest fair loop at the end of path, or 0. A loop is fair if each fair move
// that is possible at the end of path either happens in the loop, or is disabled in some state of the loop.
func (w *walker) loopLength(path []move) int {
	last := len(path) - 1
	end := path[last].state
	earliest := slices.IndexFunc(path[:last], func(m move) bool { return m.state == end })
	if earliest < 0 {
		return 0
	}
	waiting := w.successors(end, w.order.After(path[last].event))
	for n := last; n > earliest; n-- {
		waiting = slices.DeleteFunc(waiting, func(m move) bool {
			_, isEnabled := w.quiet.Next(path[n-1].state, m.event)
			return m.event == path[n].event || !isEnabled
		})
		if len(waiting) == 0 && path[n-1].state == end {
			return last - n + 1
		}
	}
	return 0
}

// addTail sets ext.Trace and ext.Schedule to the given trace, a replay of schedule, followed by its
// tail, and ext.Stop to why the tail ends. If the model panics, there is no tail.
func (ext *ExtendedRun) addTail(own engine.Trace, schedule engine.Schedule) {
	if engine.CatchPanic(func() { ext.walkTail(own, schedule) }) != nil {
		ext.Trace = own
		ext.Schedule = slices.Clip(schedule)
		ext.Stop = ModelFailed
		ext.loopStart = 0
	}
}

// walkTail adds the tail to the given trace like addTail, but lets a panic of the model through. It
// judges liveness properties only at the end of the tail, so that a fault and its undoing do not count
// as an endless loop.
func (ext *ExtendedRun) walkTail(own engine.Trace, schedule engine.Schedule) {
	w := newWalker(own.Machine)
	tail, stop, loop := w.extendFairly(w.trailingFairMoves(own.Steps))
	whole := own
	ext.Schedule = slices.Clip(schedule)
	ext.Stop = stop
	if len(tail) > 0 {
		ext.Schedule = slices.Clip(append(ext.Schedule, w.toSchedule(tail)...))
		whole = own.Further(ext.Schedule[ext.StepsBeforeTail:])
	}
	ext.Trace = whole
	if stop != AtLengthLimit {
		ext.Trace = whole.Finalized()
	}
	if loop > 0 {
		ext.loopStart = loopStart(whole, loop)
	}
	if !ext.violatesLiveness() {
		ext.cutAtRestingPlace()
	} else if bound := ext.blockingBound(whole.Steps[whole.Len()].State); bound.holds {
		ext.Trace = whole
		ext.Stop = AtModelBound
		ext.loopStart = 0
		ext.usedUp = bound.words
	} else if ext.onlyWaits(w, whole.Steps[whole.Len()].State) {
		ext.Trace = whole
	}
}

// cutAtRestingPlace shortens a tail that ends in a loop without a failure, so that it stops at the
// loop's first state that the scenario calls a good place to stop ([engine.Ending.IsRestingPlace]).
func (ext *ExtendedRun) cutAtRestingPlace() {
	if ext.loopStart == 0 || ext.declared.IsRestingPlace == nil || ext.loopCausesFailure() {
		return
	}
	for n := max(ext.StepsBeforeTail, ext.loopStart-1); n <= ext.Trace.Len(); n++ {
		if ext.declared.IsRestingPlace(ext.Trace.Steps[n].State) {
			ext.Trace.Steps = ext.Trace.Steps[: n+1 : n+1]
			ext.Schedule = ext.Schedule[:n:n]
			ext.loopStart = 0
			return
		}
	}
}

// violatesLiveness reports whether a required liveness property is violated at the end of the trace.
func (ext *ExtendedRun) violatesLiveness() bool {
	for i, r := range ext.roles {
		if r == progress && ext.isViolated(ext.Trace.Len(), i) {
			return true
		}
	}
	return false
}

// loopCausesFailure reports whether each round of the final loop fails again.
func (ext *ExtendedRun) loopCausesFailure() bool {
	for n := ext.loopStart; n > 0 && n <= ext.Trace.Len(); n++ {
		if ext.causesFailure(n) {
			return true
		}
	}
	return false
}

// endsHarmlessly reports whether the system can stay where the tail ends, without a further failure.
func (ext *ExtendedRun) endsHarmlessly() bool {
	if ext.Stop == AtModelBound {
		return true // a bound of the model ends the run, so the system is not to blame
	}
	return ext.isTailComplete() && !ext.violatesLiveness() && !ext.loopCausesFailure()
}
