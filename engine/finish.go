package engine

import (
	"fmt"
	"slices"
	"strings"
)

// Finish says why a run is over.
type Finish string

// The ways in which a run can be over.
const (
	NoFinish   Finish = ""           // the run is not over: a fair event must still happen
	Loop       Finish = "loop"       // the last steps can repeat forever without starving a fair event
	DeadEnd    Finish = "dead-end"   // no event can happen
	Standstill Finish = "standstill" // some events can happen, but none of them is fair
)

// Says returns why the run is over, such as "Nothing more happens by itself" or "Steps 3 to 5 repeat
// forever", or "" for [NoFinish]. first and last are the steps that repeat, and matter only for [Loop].
func (f Finish) Says(first, last int) string {
	switch {
	case f == DeadEnd, f == Standstill: // at a dead end, a reader may still raise a bound
		return "Nothing more happens by itself"
	case f == Loop && first == last:
		return fmt.Sprintf("Step %d repeats forever", last)
	case f == Loop:
		return fmt.Sprintf("Steps %d to %d repeat forever", first, last)
	}
	return ""
}

// Fair returns the indexes in events of those that are fair and exist in their setup. A fair event
// must happen eventually if it stays possible.
func Fair(events []EventInfo) []int {
	var fair []int
	for n := range events {
		if e := &events[n]; e.Fair && e.Absent == "" {
			fair = append(fair, n)
		}
	}
	return fair
}

// Finalized returns t with its final verdicts, assuming that no event is ever added. If [Trace.Finish]
// finds that the run is over, each eventually-property that was not met becomes [Violated] at the last
// step. Otherwise the verdicts stay as they are. Finalized does not modify t.
func (t Trace) Finalized() Trace {
	verdicts := slices.Clone(t.Steps[t.Len()].Properties)
	var finish Finish
	var first, last int
	violated := false
	for i, v := range verdicts {
		if v.Kind != KindEventually || v.Result == Violated || v.Reason == "" {
			continue
		}
		since := t.propertyFailingSince(i)
		if since > 0 && !v.Again {
			continue // it has happened once
		}
		if finish == NoFinish {
			finish, first, last = t.findFinishReason()
			if finish == NoFinish {
				return t
			}
		}
		if finish == Loop && first <= since {
			continue // it holds in each pass through the loop
		}
		reason, whole := strings.CutSuffix(v.Never, ".") // a full sentence needs no addition
		if !whole {
			reason += ". " + finish.Says(first, last)
		}
		verdicts[i].Result = Violated
		verdicts[i].Reason = reason
		violated = true
	}
	if violated {
		t.Steps = slices.Clone(t.Steps)
		t.Steps[t.Len()].Properties = verdicts
	}
	return t
}

// propertyFailingSince returns the earliest step from which a property fails at every step. The
// property must fail at the last step.
func (t Trace) propertyFailingSince(property int) int {
	n := t.Len()
	for n > 0 && t.Steps[n-1].Properties[property].Reason != "" {
		n--
	}
	return n
}

// findFinishReason returns why the run is over, or NoFinish. With Loop, the steps from first to last
// repeat.
func (t Trace) findFinishReason() (f Finish, first, last int) {
	events := t.Machine.Events()
	state := t.Steps[t.Len()].State
	defer repanicWithEvents(t.lazyEventCodes(t.Len()))
	fair := Fair(events)
	if slices.ContainsFunc(fair, func(e int) bool { return t.isEnabled(state, e) }) {
		return t.findFairLoop(fair)
	}
	for e := range events {
		if t.isEnabled(state, e) {
			return Standstill, 0, 0
		}
	}
	return DeadEnd, 0, 0
}

func (t Trace) isEnabled(s State, event int) bool {
	_, _, reason := t.Machine.Step(s, event)
	return reason == ""
}

// findFairLoop looks for the shortest cycle at the end of the run in which each of the given fair
// events happens, or is disabled at some step. It returns Loop with the cycle's first and last
// step, or NoFinish. It ignores trailing events that did not happen, and overwrites the slice fair.
func (t Trace) findFairLoop(fair []int) (f Finish, first, last int) {
	last = t.Len()
	for last > 0 && !t.Steps[last].Happened() {
		last--
	}
	end := t.Steps[last].State
	earliest := slices.IndexFunc(t.Steps[:last], func(s Step) bool { return s.State == end })
	if earliest < 0 {
		return NoFinish, 0, 0
	}
	for n := last; n > earliest; n-- {
		step := t.Steps[n]
		before := t.Steps[n-1].State
		fair = slices.DeleteFunc(fair, func(e int) bool {
			return step.Happened() && step.Event == e || !t.isEnabled(before, e)
		})
		if len(fair) == 0 && before == end {
			return Loop, n, last
		}
	}
	return NoFinish, 0, 0
}

// Finish returns why the run is over, or [NoFinish] if it is not. For [Loop], loop is the number of
// the earlier step whose state the run has returned to. Otherwise loop is -1.
func (t Trace) Finish() (f Finish, loop int) {
	f, first, _ := t.findFinishReason()
	return f, first - 1
}
