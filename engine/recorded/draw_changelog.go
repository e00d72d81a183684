package recorded

import (
	"slices"
	"sort"

	"interleave/engine/scene"
	"interleave/engine/value"
)

// trackedValue identifies a value whose changes are logged: a variable, its part at one node, or a
// field of either.
type trackedValue struct{ variable, process, field string }

// changeLog has the steps that change each value, in ascending order.
type changeLog map[trackedValue][]int

// addStep records the changes of a step. Steps must be added in ascending order.
func (log changeLog) addStep(c *processLayout, step int, changes []change) {
	note := func(s trackedValue) {
		if steps := log[s]; len(steps) == 0 || steps[len(steps)-1] != step {
			log[s] = append(steps, step)
		}
	}
	noteFields := func(s trackedValue, part change) {
		note(s)
		if part.after.Kind == value.Record || part.after.Kind == value.Map {
			for _, field := range changedParts(part.before, part.after) {
				note(trackedValue{s.variable, s.process, field.name})
			}
		}
	}
	for _, change := range changes {
		change.before, change.after = change.before.Expanded(), change.after.Expanded()
		if change.before.Equal(change.after) {
			continue
		}
		switch ch := c.channels[change.name]; {
		case ch != nil:
			came, went := c.addedAndRemovedMessages(ch, change)
			for _, l := range slices.Concat(came, went, c.newlyLostMessages(ch, change)) {
				note(trackedValue{variable: change.name, process: ch.holdingProcess(l)})
			}
		case c.isPerProcess[change.name]:
			for _, part := range changedParts(change.before, change.after) {
				noteFields(trackedValue{variable: change.name, process: part.name}, part)
			}
		default:
			noteFields(trackedValue{variable: change.name}, change)
		}
	}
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
func recentChangeLog(c *processLayout, context scene.Context, changes func(from, to int) []change) changeLog {
	log := changeLog{}
	for step := max(1, context.Step-maxLookBack); step <= context.Step; step++ {
		log.addStep(c, step, changes(stateIndexAt(context, step-1), stateIndexAt(context, step)))
	}
	return log
}

func stateIndexAt(context scene.Context, step int) int {
	return int(context.StateAt(step).(position).At)
}

// previousStateIndex returns the state of the step before, or the same state at the start.
func previousStateIndex(p *position, context scene.Context) int {
	if context.Step == 0 {
		return int(p.At)
	}
	return stateIndexAt(context, context.Step-1)
}
