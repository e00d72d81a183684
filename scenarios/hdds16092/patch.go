package hdds16092

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

const takeSnapshot = "takeSnapshotImpl"

// diffs holds the fix as a source diff.
var diffs = map[string][]engine.Hunk{
	"ordered": {{Function: takeSnapshot, Lines: []string{
		"read    |   index = last applied index",
		"lock    | + take the lock that a flush holds",
		"compare | + if transaction index >= index: keep it, return",
		"store   |   transaction index in RocksDB = index",
	}}},
}

// recordSnapshot records a finished snapshot of OM x, with the index that it read and the one that was stored.
func (m *model) recordSnapshot(o *replica, x, read, stored int8, r *engine.Recorder) {
	call := r.Call(omArgs[x].Name, takeSnapshot)
	line := "store"
	if m.isUpgraded(o, x) {
		call.Version = "ordered"
	} else if m.versions[x].upgrades {
		call.Version = "shipped"
	}
	call.Ran("read", "%d", read)
	if m.snapshotRule(o, x) == om.SnapshotOrdered {
		call.Ran("lock", "")
		if call.Tested("compare", o.Index == stored) {
			line = "compare"
			call.Ran(line, "yes: stays %d", stored)
		}
	}
	if line == "store" {
		call.Ran(line, "%d → %d", stored, o.Index)
	}
	if read != om.Kept && read < stored {
		call.Decisive = line
	}
}

// findRace returns the race behind a failure: a snapshot reads the applied index before that index has advanced.
func findRace(at engine.Moment) engine.Race {
	written, call := kit.LastDecisiveCall(at, takeSnapshot)
	if call == nil {
		return engine.Race{}
	}
	node := call.Component
	return engine.Race{
		Step: kit.LastStep(at.Trace, written, func(_ int, e engine.EventInfo) bool {
			return e.Component == node && (e.Action == "snapshot" || e.Action == "stop")
		}),
		Text: node + " begins a Ratis snapshot before its applied index has followed the flush.", Label: "Advance first",
		Question: "What if " + node + " advances its applied index first?",
		First:    kit.EventsOf(node, "advance", "commit"), Rival: "advance:" + node,
	}
}
