package hdds13086

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

const addToQueue = "addToQueue"

// diffs holds the fix as a source diff. The fix changes when two commands are equal. The diff shows that at the
// place where the supervisor compares them.
var diffs = map[string][]engine.Hunk{
	"container-key": {{Function: addToQueue, Lines: []string{
		"peers     | - equal = same container and same peers",
		"container | + equal = same container",
		"queue     |   if no equal task is in flight: queue it",
		"drop      |   else: drop it as a duplicate",
	}}},
}

// recordAddToQueue records what the supervisor is about to do with the next command.
func (m *model) recordAddToQueue(s *state, r *engine.Recorder) {
	c, fate, _ := s.d1.Next(&m.rules)
	call := r.Call("d1", addToQueue)
	line := "queue"
	switch {
	case !m.version.PeersInKey:
		call.Ran("container", "c1")
	case c.Kind == datanode.ReconcileD4:
		call.Ran("peers", "c1, {d2, d4}")
	default:
		call.Ran("peers", "c1, {d2, d3}")
	}
	call.Ran(line, "queued")
	if fate != datanode.Queued {
		call.Ran(line, "one is in flight")
		line = "drop"
		call.Ran(line, "dropped")
	}
	inFlight := slices.Concat(s.d1.In(datanode.Waiting), s.d1.In(datanode.Running))
	if len(inFlight) > 0 && !slices.ContainsFunc(inFlight, func(task datanode.Command) bool { return task.Kind == c.Kind }) {
		call.Decisive = line
	}
}

// findRace returns the race behind a failure: between the end of a task and a command that lists other peers.
func findRace(at engine.Moment) engine.Race {
	step, _ := kit.LastDecisiveCall(at, addToQueue)
	return engine.Race{
		Step: step, Text: "d1 handles the command with the new peers before its earlier task has finished.", Label: "Finish first",
		Question: "What if d1 finishes the earlier task first?",
		First:    []string{"finish", "pick"}, Rival: "finish", Then: []string{"pick", "finish"},
	}
}
