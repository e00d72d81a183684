package om

import "interleave/engine"

// The functions here record which lines of the pseudocode of HDDS-17458 have run.

// recordSnapshotCheck records the call of bucketContainsSnapshot that entry e is about to make, if any.
func (o *OM) recordSnapshotCheck(r *Rules, e Entry, rec *engine.Recorder) {
	if e.Op != DeleteBucket || o.Bucket.getFull(e.Bucket) == None {
		return
	}
	call := rec.Call(r.Name(), "bucketContainsSnapshot")
	branch := o.bucketContainsSnapshot(r, e.Bucket)
	_, hasMarker := o.findSnapshotsInCache(r.Log.snapshotsOf(e.Bucket))
	if call.Tested("live", branch == liveInCache) {
		return
	}
	switch {
	case r.Version.CountsMarkers && call.Tested("marker", branch == markerInCache):
		call.Ran("marker", "yes: returns true")
		call.Decisive = "marker"
	case r.Version.AwaitFlushes > 0 && call.Tested("await", branch == mustAwaitFlush):
		call.Ran("await", "yes: waits")
		call.Decisive = "await"
	default:
		line := "unmarked"
		if r.Version.ReadsRawRows {
			line = "row"
		}
		call.Ran(line, "%t", branch == rowInTable)
		if hasMarker {
			call.Decisive = line
		}
	}
}

// recordResumedCheck records the whole of a call that has waited for the flush.
func recordResumedCheck(r *Rules, hasRow bool, rec *engine.Recorder) {
	call := rec.Call(r.Name(), "bucketContainsSnapshot")
	call.Tested("live", false)
	call.Ran("await", "yes: waited")
	call.Ran("row", "%t", hasRow)
	call.Decisive = "await"
}

// recordLookUpInDB records what the flush of entry e has found, if it has looked its IDs up in RocksDB.
func recordLookUpInDB(r *Rules, e Entry, missing Answer, rec *engine.Recorder) {
	if e.Op != CreateSnapshot || !r.Version.IDsFromDB {
		return
	}
	call := rec.Call(r.Name(), "createOmSnapshotCheckpoint")
	call.Ran("db", "found")
	if missing != NoAnswer {
		call.Ran("db", "%s", missing)
		call.Decisive = "db"
	}
}
