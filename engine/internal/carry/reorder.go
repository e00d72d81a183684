package carry

import (
	"slices"

	"interleave/engine"
)

// A task is the events of one group on one node. Only events of the same task change places.
type task struct {
	node  string
	group string
}

func taskOf(e engine.EventInfo) task { return task{e.Component, string(e.Group)} }

// Repeat returns the events of a run for a version that does the same work in another order. If the new version can
// take an event only after the node's next one, the event is repeated there. Both versions can replay the result:
//
//	the BCSID first    ra2  wt2 (ra2)
//	the tree first    (ra2) wt2  ra2
func Repeat(events engine.Schedule, from, to engine.Machine) engine.Schedule {
	all := to.Events()
	old := startOf(from)
	target := startOf(to)
	waiting := map[task]int{}
	var repeated engine.Schedule
	for i, name := range events {
		event, _ := to.Find(string(name))
		own := taskOf(all[event])
		happened := old.allows(event)
		happens := target.allows(event)
		old = old.after(event)
		target = target.after(event)
		repeated = append(repeated, name)
		if happened && !happens {
			waiting[own] = event
		}
		blocked, isWaiting := waiting[own]
		if !happens || !isWaiting {
			continue
		}
		delete(waiting, own)
		next := nextOfTask(events, i, to)
		isRepeatedAlready := next >= 0 && events[next] == all[blocked].Event
		if target.allows(blocked) && !old.allows(blocked) && !isRepeatedAlready {
			target = target.after(blocked)
			repeated = append(repeated, all[blocked].Event)
		}
	}
	return repeated
}

// Leftovers returns the steps that a run no longer needs after [Repeat] has adapted it from one order to another. Without
// them, two events have simply changed places, and the way back swaps them again. final is the version that will replay
// the result, in the new order.
//
// An event that waits while other nodes do other work is no leftover. It marks the place where the old order has a race.
func Leftovers(events engine.Schedule, from, to, final engine.Machine) (steps []int) {
	old := engine.Replay(from, events)
	run := engine.Replay(to, events)
	needed := engine.Replay(final, events)
	isSecondCopy := make([]bool, len(events))
	for i, name := range events {
		step := i + 1
		partner := nextOfTask(events, i, to)
		copied := nextOfTask(events, partner, to)
		hasCopy := copied >= 0 && events[copied] == name
		if run.Steps[step].Happened() {
			if hasCopy {
				isSecondCopy[copied] = true
			}
			continue
		}
		isSwapped := hasCopy && hasOnlyLikeWork(run, step, partner+1)
		isUsed := old.Steps[step].Happened() || needed.Steps[step].Happened() || !IsAutomatic(run.Event(step))
		if isSwapped || isSecondCopy[i] || !isUsed {
			steps = append(steps, step)
		}
	}
	return steps
}

// hasOnlyLikeWork reports whether all events between two steps have the action of one of these two.
func hasOnlyLikeWork(run engine.Trace, first, last int) bool {
	for step := first + 1; step < last; step++ {
		if action := run.Event(step).Action; action != run.Event(first).Action && action != run.Event(last).Action {
			return false
		}
	}
	return true
}

// nextOfTask returns the index of the next event with the same task as events[i]. It returns -1 if there is none, or if
// i is -1.
func nextOfTask(events engine.Schedule, i int, m engine.Machine) int {
	if i < 0 {
		return -1
	}
	taskNamed := func(name engine.Event) task {
		event, _ := m.Find(string(name))
		return taskOf(m.Events()[event])
	}
	own := taskNamed(events[i])
	distance := slices.IndexFunc(events[i+1:], func(name engine.Event) bool { return taskNamed(name) == own })
	if distance < 0 {
		return -1
	}
	return i + 1 + distance
}
