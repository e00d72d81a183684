package carry

import (
	"slices"

	"interleave/engine"
)

// Postpone returns the events that have happened in a run, in an order that another version allows. It is for a version
// that does the same work in another order, which inserted events cannot make up for. An event that is blocked waits
// until it can happen. isComplete is false if some event never can, and the result then lacks it.
func Postpone(run engine.Trace, to engine.Machine) (events engine.Schedule, isComplete bool) {
	at := startOf(to)
	var waiting []int
	for _, step := range run.Steps[1:] {
		if step.Happened() {
			waiting = append(waiting, step.Event)
		}
		for {
			i := slices.IndexFunc(waiting, at.allows)
			if i < 0 {
				break
			}
			at = at.after(waiting[i])
			events = append(events, to.Events()[waiting[i]].Event)
			waiting = slices.Delete(waiting, i, i+1)
		}
	}
	return events, len(waiting) == 0
}
