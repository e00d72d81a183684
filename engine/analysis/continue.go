package analysis

import "interleave/engine"

// maxFairEvents bounds a continuation. The reports need about 20 events.
const maxFairEvents = 500

// Continue extends a trace with fair events, each in its turn, until a round begins in the same
// state as an earlier round. From step settled on, the result is at rest or repeats itself.
// settled is -1 if that does not happen within the bound.
func Continue(trace engine.Trace) (continued engine.Trace, settled int) {
	events, state := trace.Machine.Events(), trace.Steps[trace.Len()].State
	fair := engine.Fair(events)
	var added engine.Schedule
	roundStarts := map[engine.State]int{}
	for len(added) <= maxFairEvents {
		if step, seen := roundStarts[state]; seen {
			return trace.Further(added), step
		}
		roundStarts[state] = trace.Len() + len(added)
		for _, e := range fair {
			if next, _, reason := trace.Machine.Step(state, e); reason == "" {
				state, added = next, append(added, events[e].Event)
			}
		}
	}
	return trace.Further(added), -1
}
