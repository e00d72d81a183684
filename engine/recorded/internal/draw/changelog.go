package draw

import (
	"sort"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// trackedValue identifies a value whose changes are logged: a variable, its part at one node, or a
// field of either.
type trackedValue struct{ variable, process, field string }

// size returns about how many bytes the value takes in a cache.
func (v trackedValue) size() int { return 64 + len(v.process) + len(v.field) }

// changeLog has the steps that change each value, in ascending order.
type changeLog map[trackedValue][]int

// addStep records the values that a step changes. Steps must be added in ascending order.
func (log changeLog) addStep(step int, changed []trackedValue) {
	for _, s := range changed {
		if steps := log[s]; len(steps) == 0 || steps[len(steps)-1] != step {
			log[s] = append(steps, step)
		}
	}
}

// changedValues returns the values that the changes of a step affect. It may list a value twice.
func (dr *Drawer) changedValues(changes []trace.Change) (all []trackedValue) {
	note := func(s trackedValue) {
		// The names are copied, or whoever keeps them would keep the whole text that they were parsed from.
		all = append(all, trackedValue{s.variable, strings.Clone(s.process), strings.Clone(s.field)})
	}
	noteFields := func(s trackedValue, part trace.Change) {
		note(s)
		if part.After.Kind == value.Record || part.After.Kind == value.Map {
			for _, field := range trace.ChangedParts(part.Before, part.After) {
				note(trackedValue{s.variable, s.process, field.Name})
			}
		}
	}
	for _, change := range changes {
		change.Before, change.After = change.Before.Expanded(), change.After.Expanded()
		if change.Before.Equal(change.After) {
			continue
		}
		switch ch := dr.Channels[change.Name]; {
		case ch != nil:
			for _, holder := range dr.ChangedHolders(ch, change) {
				note(trackedValue{variable: change.Name, process: holder})
			}
		case dr.IsPerProcess[change.Name]:
			for _, part := range trace.ChangedParts(change.Before, change.After) {
				noteFields(trackedValue{variable: change.Name, process: part.Name}, part)
			}
		default:
			noteFields(trackedValue{variable: change.Name}, change)
		}
	}
	return all
}

// lastChange returns the last step up to a given one that changed a value, or 0.
func (log changeLog) lastChange(s trackedValue, upTo int) int {
	steps := log[s]
	if n := sort.SearchInts(steps, upTo+1); n > 0 {
		return steps[n-1]
	}
	return 0
}

// maxLookBack limits how many steps back the last change of a value is looked for. It applies to runs other than
// the recorded run.
const maxLookBack = 200

// recentChangeLog returns the recent changes of the run that has led to the state that is drawn.
func recentChangeLog(at Position, changed func(from, to int) []trackedValue) changeLog {
	log := changeLog{}
	for step := max(1, at.Step-maxLookBack); step <= at.Step; step++ {
		log.addStep(step, changed(at.StateAt(step-1), at.StateAt(step)))
	}
	return log
}
