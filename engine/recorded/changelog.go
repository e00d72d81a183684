package recorded

import (
	"slices"
	"sort"

	"interleave/engine/scene"
	"interleave/engine/value"
)

// spot is a value whose changes are tracked: a variable, its part at one node, or a field of either.
type spot struct{ variable, process, field string }

// changeLog has the steps that change each spot, in ascending order.
type changeLog map[spot][]int

// add notes the changes of the next step.
func (log changeLog) add(c *cast, step int, changes []change) {
	note := func(s spot) {
		if steps := log[s]; len(steps) == 0 || steps[len(steps)-1] != step {
			log[s] = append(steps, step)
		}
	}
	noteFields := func(s spot, part change) {
		note(s)
		if part.after.Kind == value.Record || part.after.Kind == value.Map {
			for _, field := range changedParts(part.before, part.after) {
				note(spot{s.variable, s.process, field.name})
			}
		}
	}
	for _, change := range changes {
		switch ch := c.channels[change.name]; {
		case ch != nil:
			came, went := c.exchanged(ch, change)
			for _, l := range slices.Concat(came, went, c.newlyLost(ch, change)) {
				note(spot{variable: change.name, process: ch.holder(l)})
			}
		case c.of[change.name]:
			for _, part := range changedParts(change.before, change.after) {
				noteFields(spot{variable: change.name, process: part.name}, part)
			}
		default:
			noteFields(spot{variable: change.name}, change)
		}
	}
}

// lastChange returns the last step up to a given one that changed a spot, or 0.
func (log changeLog) lastChange(s spot, upTo int) int {
	steps := log[s]
	if n := sort.SearchInts(steps, upTo+1); n > 0 {
		return steps[n-1]
	}
	return 0
}

// maxLookBack is the number of steps in which the last change of a value is looked for, where a
// run is not the recorded one.
const maxLookBack = 200

// logChanges returns the recent changes of the run that has led to the state that is drawn.
func logChanges(c *cast, context scene.Context, changes func(from, to int) []change) changeLog {
	log := changeLog{}
	for step := max(1, context.Step-maxLookBack); step <= context.Step; step++ {
		log.add(c, step, changes(stateAt(context, step-1), stateAt(context, step)))
	}
	return log
}

func stateAt(context scene.Context, step int) int { return int(context.StateAt(step).(position).At) }

// stateBefore returns the state of the step before, or the same state at the start.
func stateBefore(p *position, context scene.Context) int {
	if context.Step == 0 {
		return int(p.At)
	}
	return stateAt(context, context.Step-1)
}
