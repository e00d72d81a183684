package etcd13766

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

const applyEntry = "applyEntryNormal"

// diffs holds the fix as a source diff.
var diffs = map[string][]engine.Hunk{
	"v3-5-3": {{Function: applyEntry, Lines: []string{
		"early | - consistent index = entry.index",
		"lock  |   take the backend lock",
		"late  | + consistent index = entry.index",
		"write |   write the key, and unlock",
	}}},
}

// recordApply records how far member x is with an entry, after an event has changed it from was to is.
// It returns nil during a search.
func recordApply(x int8, was, is *member, rec *engine.Recorder) *engine.Call {
	if rec == nil {
		return nil
	}
	call := rec.Call(members[x].Name, applyEntry)
	entry := was.nextEntry()
	call.Argument = fmt.Sprint("entry ", entry)
	if index := is.memory.consistentIndex; index == entry {
		if was.phase == begun && was.memory.consistentIndex != index {
			call.Ran("late", "%d", index)
		} else {
			call.Ran("early", "%d", index)
		}
	}
	call.Ran("lock", "waits")
	if is.phase != begun {
		call.Ran("lock", "")
		call.Ran("write", "key %s", keys[entry-1])
	}
	return call
}

// recordOvertakenApply records the entry, if any, that waits for the lock while member x commits.
func recordOvertakenApply(x int8, r *member, rec *engine.Recorder) {
	if rec != nil && r.phase == begun {
		call := recordApply(x, r, r, rec)
		call.Ran("lock", "waits: a commit stores index %d", r.disk.consistentIndex)
		call.Decisive = "lock"
		call.Postpones = r.memory.consistentIndex != r.nextEntry()
	}
}

// findRace returns the race behind a failure: between the write of an entry and the commit that has stored its index.
func findRace(at engine.Moment) engine.Race {
	node := at.Trace.Event(at.Harm).Component
	return engine.Race{
		Step: kit.LastStep(at.Trace, at.Harm, func(step int, e engine.EventInfo) bool {
			return e.Action == "commit" && e.Component == node && at.Trace.Steps[step].Effects.Calls != nil
		}),
		Text: node + " commits before it has written the entry that it has begun.", Label: "Write first",
		Question: "What if " + node + " writes before the commit?",
		First:    kit.EventsOf(node, "write"), Rival: "write:" + node,
	}
}
