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
	infos := describe(events, to)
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
		next := nextOfTask(infos, i)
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
	infos := describe(events, to)
	happenedBefore := whichHappen(events, from)
	happens := whichHappen(events, to)
	isNeeded := whichHappen(events, final)
	isSecondCopy := make([]bool, len(events))
	for i, name := range events {
		partner := nextOfTask(infos, i)
		copied := nextOfTask(infos, partner)
		hasCopy := copied >= 0 && events[copied] == name
		if happens[i] {
			if hasCopy {
				isSecondCopy[copied] = true
			}
			continue
		}
		isSwapped := hasCopy && hasOnlyLikeWork(infos[i:partner+1])
		isUsed := happenedBefore[i] || isNeeded[i] || !IsAutomatic(infos[i])
		if isSwapped || isSecondCopy[i] || !isUsed {
			steps = append(steps, i+1)
		}
	}
	return steps
}

// whichHappen reports for each event of a run whether it can happen. That takes far less time than a replay.
func whichHappen(events engine.Schedule, m engine.Machine) []bool {
	happens := make([]bool, len(events))
	p := startOf(m)
	for i, name := range events {
		event, _ := m.Find(string(name))
		p.state, happens[i] = p.quiet.Next(p.state, event)
	}
	return happens
}

func describe(events engine.Schedule, m engine.Machine) []engine.EventInfo {
	all := m.Events()
	infos := make([]engine.EventInfo, len(events))
	for i, name := range events {
		event, _ := m.Find(string(name))
		infos[i] = all[event]
	}
	return infos
}

// hasOnlyLikeWork reports whether all events have the action of the first or of the last.
func hasOnlyLikeWork(events []engine.EventInfo) bool {
	first, last := events[0], events[len(events)-1]
	return !slices.ContainsFunc(events, func(e engine.EventInfo) bool { return e.Action != first.Action && e.Action != last.Action })
}

// nextOfTask returns the index of the next event with the same task as events[i]. It returns -1 if there is none, or if
// i is -1.
func nextOfTask(events []engine.EventInfo, i int) int {
	if i < 0 {
		return -1
	}
	own := taskOf(events[i])
	distance := slices.IndexFunc(events[i+1:], func(e engine.EventInfo) bool { return taskOf(e) == own })
	if distance < 0 {
		return -1
	}
	return i + 1 + distance
}
