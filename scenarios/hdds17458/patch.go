package hdds17458

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

const snapshotCheck = "bucketContainsSnapshot"

// diffs holds the source diffs of the patch, and of the two fixes that the report does not take. Package om
// records their calls.
var diffs = map[string][]engine.Hunk{
	"wait": {{Function: snapshotCheck, Lines: []string{
		"live   |   if cache has a live snapshot: return true",
		"marker | - if cache has a delete marker: return true",
		"await  | + if cache has a delete marker: await flush",
		"row    |   return RocksDB has a snapshot row",
	}}},
	"cache-over-db": {trustsMarker},
	"cache-over-db-ids": {trustsMarker, {Function: "createOmSnapshotCheckpoint", Lines: []string{
		"cache | - look the bucket up in the table cache",
		"db    | + look the bucket up in RocksDB",
	}}},
}

var trustsMarker = engine.Hunk{Function: snapshotCheck, Lines: []string{
	"live     |   if cache has a live snapshot: return true",
	"marker   | - if cache has a delete marker: return true",
	"row      | - return RocksDB has a snapshot row",
	"unmarked | + return RocksDB has a row with no delete marker",
}}

// findRace returns the race behind a failure: DeleteBucket finds the delete marker of the purge before the cache
// has evicted it.
func findRace(at engine.Moment) engine.Race {
	step, call := kit.LastDecisiveCall(at, snapshotCheck)
	if call == nil || at.Trace.Event(step).Action != "apply" {
		return engine.Race{}
	}
	node := call.Component
	x := kit.IndexOf(omArgs, node)
	request := engine.StateAt[state](at.Trace, step-1).oms[x].Applied + 1
	return engine.Race{
		Step: step, Text: node + " applies DeleteBucket before it has evicted the purged snapshot’s delete marker.", Label: "Evict first",
		Question: "What if " + node + " evicts first?",
		Answer: func(end engine.Moment) string {
			o := &engine.StateAt[state](end.Trace, end.Step).oms[x]
			hasDeleted := o.Applied >= request && o.Answers[request] == om.OK
			return kit.Only(hasDeleted, "it finds no snapshot, and deletes the bucket")
		},
		First: kit.EventsOf(node, "unpause", "close-reader", "flush", "swap", "evict"), Rival: "evict:" + node,
		Until: func(s engine.State) bool {
			cache := s.(state).oms[x].Snapshot.Cache
			return !slices.ContainsFunc(cache[:], om.Cached.Marker)
		},
	}
}
