package kafkakip101

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/scenarios/kit"
)

const becomeFollower, truncateByEpoch = "makeFollowers", "maybeTruncate"

// diffs holds the fix as a source diff.
var diffs = map[string][]engine.Hunk{
	"kip-101": {{Function: becomeFollower, Lines: []string{
		"truncate | - truncate the log to own high watermark",
		"ask      | + ask the leader where own last epoch ends",
	}}, {Function: truncateByEpoch, Lines: []string{
		"unknown  | + if it does not know: end = own high watermark",
		"end      | + truncate the log to that end",
	}}},
}

// recordMakeFollower records the line that a new follower is about to run.
func recordMakeFollower(t turn, line string) {
	if t.Recorder == nil {
		return
	}
	call := t.Call(t.Name(), becomeFollower)
	end := t.Me.log.Len()
	call.Ran(line, "log end stays %d", end)
	if line == "truncate" && t.Me.highWatermark < end {
		call.Ran(line, "log end %d → %d", end, t.Me.highWatermark)
	}
	isAtRisk := func(a ack) bool { return a.offset >= t.Me.highWatermark && t.Me.log.At(a.offset).value == a.value }
	if slices.ContainsFunc(t.Shared.acked.Members(), isAtRisk) {
		call.Decisive = line
	}
}

// recordMaybeTruncate records what a follower has done with the leader's answer.
func recordMaybeTruncate(t turn, leaderEnd int8) {
	if t.Recorder == nil {
		return
	}
	call := t.Call(t.Name(), truncateByEpoch)
	call.Ran("end", "log end %d", t.Me.log.Len())
	if call.Tested("unknown", leaderEnd == undefined) {
		call.Decisive = "unknown"
	}
}

// findRace returns the race behind a failure: between the response with the new high watermark and the crash that
// leads to a truncation.
func findRace(at engine.Moment) engine.Race {
	truncated, call := kit.LastDecisiveCall(at, becomeFollower)
	if call == nil {
		return engine.Race{}
	}
	step := kit.LastStep(at.Trace, truncated, func(_ int, e engine.EventInfo) bool { return e.Action == "crash" })
	if step == 0 {
		return engine.Race{}
	}
	before := engine.StateAt[state](at.Trace, step-1)
	i := kit.IndexOf(brokers, call.Component)
	leader := before.Shared.leader
	learner := call.Component
	crashed := at.Trace.Event(step).Component
	if crashed == learner {
		learner = "it"
	}
	response := fmt.Sprintf("d%d-%d", i+1, leader+1)
	return engine.Race{
		Step: step, Text: fmt.Sprintf("%s crashes before %s has learned the new high watermark.", crashed, learner), Label: "Learn it first",
		Question: "What if " + call.Component + " learns the high watermark first?",
		First:    []string{response}, Rival: response,
		Until: func(s engine.State) bool { return new(s.(state)).Node(i).highWatermark > before.Node(i).highWatermark },
	}
}
