package carry

import (
	"slices"

	"interleave/engine"
)

// maxRetryStates limits the search of [Retry].
const maxRetryStates = 2000

// Retry returns the fewest events after a run that end with the answer to a client, whose request the run has refused.
// They are automatic, or repeat what the run's clients did. It returns nil if it finds none.
func Retry(run engine.Trace, answer int) engine.Schedule {
	all := run.Machine.Events()
	var candidates []int
	for i, e := range all {
		isInRun := slices.ContainsFunc(run.Steps[1:], func(step engine.Step) bool { return step.Event == i })
		if IsAutomatic(e) || e.Group == engine.GroupClient && isInRun {
			candidates = append(candidates, i)
		}
	}
	type way struct {
		position
		events engine.Schedule
	}
	queue := []way{{position: position{engine.NewQuiet(run.Machine), run.Steps[run.Len()].State}}}
	seen := map[engine.State]bool{queue[0].state: true}
	for i := 0; i < min(len(queue), maxRetryStates); i++ {
		from := queue[i]
		if from.allows(answer) {
			return append(from.events, all[answer].Event)
		}
		for _, event := range candidates {
			if next := from.after(event); !seen[next.state] {
				seen[next.state] = true
				queue = append(queue, way{next, append(slices.Clip(from.events), all[event].Event)})
			}
		}
	}
	return nil
}
