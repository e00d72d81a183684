package om

import "interleave/engine"

// The functions here record the log lines of the modelled classes, in the words of Ozone's source. "…" replaces
// an ID or a path that the model does not have.

// logApplied records what Ozone logs when it applies entry i with the answer a.
func logApplied(r *Rules, i int8, a Answer, rec *engine.Recorder) {
	e := r.Log.At(i)
	om := r.Name()
	switch {
	case e.Op == CreateSnapshot:
		rec.Log(om, engine.Info, "OMSnapshotCreateRequest", "Created snapshot '%s' (snapshotId='…') under path '%s'", Snapshots[e.Snapshot], e.Path())
	case e.Op == SnapshotPurge:
		rec.Log(om, engine.Info, "OMSnapshotPurgeRequest", "Successfully executed snapshotPurgeRequest for snapshots: [/%s/%s (snapshotId='…')] along with updating snapshots: ….", e.Path(), Snapshots[e.Snapshot])
	case e.Op == DeleteBucket && a == ContainsSnapshot:
		rec.Log(om, engine.Debug, "OMBucketDeleteRequest", "Bucket '%s' can't be deleted when it has snapshots", Buckets[e.Bucket])
		rec.Log(om, engine.Error, "OMBucketDeleteRequest", "Delete bucket failed for bucket:%s in volume:v", Buckets[e.Bucket])
	case e.Op == DeleteBucket && a == OK:
		rec.Log(om, engine.Debug, "OMBucketDeleteRequest", "Deleted bucket:%s in volume:v", Buckets[e.Bucket])
	case e.Op == DeleteBucket:
		rec.Log(om, engine.Error, "OMBucketDeleteRequest", "Delete bucket failed for bucket:%s in volume:v", Buckets[e.Bucket])
	}
}

// logFlushed records what Ozone logs when it flushes the entries from..to.
func logFlushed(r *Rules, from, to int8, rec *engine.Recorder) {
	for i := from; i <= to; i++ {
		switch e := r.Log.At(i); e.Op {
		case CreateSnapshot:
			rec.Log(r.Name(), engine.Info, "OmSnapshotManager", "Created checkpoint: … for snapshot /%s/%s", e.Path(), Snapshots[e.Snapshot])
		case SnapshotPurge:
			rec.Log(r.Name(), engine.Info, "OmSnapshotManager", "Deleting snapshot checkpoint directory for snapshot %s version … at path: …", Snapshots[e.Snapshot])
		}
	}
}

// logTermination records the line with which the flush of entry i ends the process.
func logTermination(r *Rules, i int8, why Answer, rec *engine.Recorder) {
	rec.Log(r.Name(), engine.Error, "OzoneManagerDoubleBuffer",
		"Terminating with exit status 1: During flush to DB encountered error in OMDoubleBuffer flush thread … when handling OMRequest: %s: %s", r.Log.At(i).Op, why)
}

// cacheKey returns the table key that the entry with the given epoch wrote.
func (r *Rules) cacheKey(epoch int8) string {
	e := r.Log.At(epoch)
	if e.Op == CreateKey {
		return "/" + e.Path() + "/k"
	}
	return "/" + e.Path() + "/" + Snapshots[e.Snapshot]
}
