package om

import "interleave/engine"

// BlocksApply returns why the OM cannot apply its next entry. The apply executor is one thread, and
// takes the entries in order. last is the last entry that is in the log.
func (o *OM) BlocksApply(r *Rules, last int8) engine.Reason {
	if why := o.blocksUnlessUp(r); !why.Well() {
		return why
	}
	switch {
	case o.Waiting && o.ToGo > 0:
		return engine.Because("om{0} waits inside entry {1}, for {2|more flush|more flushes}", int(r.Number), int(o.Applied)+1, int(o.ToGo))
	case o.Waiting:
		return engine.Because("om{0} finishes entry {1} first", int(r.Number), int(o.Applied)+1)
	case o.Applied >= last:
		return engine.Because("om{0} has applied the whole log", int(r.Number))
	}
	return engine.Reason{}
}

// Waits reports whether the next entry would wait for a flush. Only a DeleteBucket with the patch waits, and
// only if the snapshotInfo cache has nothing but delete markers for the snapshots of its bucket.
func (o *OM) Waits(r *Rules) bool {
	e := r.Log.At(o.Applied + 1)
	return e.Op == DeleteBucket && o.Bucket.getFull(e.Bucket) != None && o.bucketContainsSnapshot(r, e.Bucket) == mustAwaitFlush
}

// Apply runs the next entry (OMBucketDeleteRequest.validateAndUpdateCache), or starts to wait inside it. The
// response goes to the current buffer, even if it is an error.
func (o *OM) Apply(r *Rules, rec *engine.Recorder) {
	i := o.Applied + 1
	e := r.Log.At(i)
	if rec != nil {
		o.recordSnapshotCheck(r, e, rec)
	}
	if o.Waits(r) { // the patch of HDDS-17458
		o.Waiting = true
		o.ToGo = r.Version.AwaitFlushes
		return
	}
	o.bufferResponse(r, i, o.execute(r, e, i), rec)
}

// BlocksResume returns why the wait inside an entry cannot end. It ends once the flush thread has sent
// all notifications.
func (o *OM) BlocksResume(r *Rules) engine.Reason {
	if why := o.blocksUnlessUp(r); !why.Well() {
		return why
	}
	switch {
	case !o.Waiting:
		return engine.Because("om{0} does not wait", int(r.Number))
	case o.ToGo > 0:
		return engine.Because("om{0} waits for {1|more flush|more flushes}", int(r.Number), int(o.ToGo))
	}
	return engine.Reason{}
}

// Resume ends the wait. It looks for the bucket's snapshots in RocksDB, and then finishes the entry. It does not
// read the cache, so a delete marker that is left there does not matter.
func (o *OM) Resume(r *Rules, rec *engine.Recorder) {
	i := o.Applied + 1
	e := r.Log.At(i)
	o.Waiting = false
	o.ToGo = 0
	const ignoresCache = true
	containsSnapshot := o.hasSnapshotInTable(r.Log.snapshotsOf(e.Bucket), ignoresCache)
	if rec != nil {
		recordResumedCheck(r, containsSnapshot, rec)
	}
	o.bufferResponse(r, i, o.deleteBucket(e, i, containsSnapshot), rec)
}

// bufferResponse puts the response to entry i into the current buffer.
func (o *OM) bufferResponse(r *Rules, i int8, a Answer, rec *engine.Recorder) {
	o.Answers[i] = a
	o.Applied = i
	if rec != nil {
		logApplied(r, i, a, rec)
	}
}

// execute runs entry i, which does not wait, on the table caches, and returns its answer.
func (o *OM) execute(r *Rules, e Entry, i int8) Answer {
	switch e.Op {
	case CreateSnapshot:
		o.Snapshot.put(e.Snapshot, Active, i)
	case DeleteSnapshot:
		o.Snapshot.put(e.Snapshot, Deleted, i)
	case SnapshotPurge:
		o.purgeSnapshot(e.Snapshot, i)
	case CreateKey:
		o.Key.put(keyK, Present, i)
	case CreateBucket:
		return o.createBucket(e, i)
	case DeleteVolume:
		return o.deleteVolume(i)
	case DeleteBucket:
		if o.Bucket.getFull(e.Bucket) == None {
			return BucketNotFound
		}
		return o.deleteBucket(e, i, o.bucketContainsSnapshot(r, e.Bucket).isFound())
	}
	return OK
}

// purgeSnapshot puts a delete marker for a snapshot into the cache. It also rewrites the next snapshot
// of the chain, which pointed to this one.
func (o *OM) purgeSnapshot(snapshot, i int8) {
	o.Snapshot.putMarker(snapshot, i)
	for next := snapshot + 1; next < MaxKeys; next++ {
		if row := o.Snapshot.getPartial(next); row != None {
			o.Snapshot.put(next, row, i)
			return
		}
	}
}

// deleteBucket finishes entry i, a DeleteBucket, after its search for snapshots. On success it lowers
// the volume's usedNamespace.
func (o *OM) deleteBucket(e Entry, i int8, containsSnapshot bool) Answer {
	if containsSnapshot {
		return ContainsSnapshot
	}
	o.Bucket.putMarker(e.Bucket, i)
	o.Volume.put(volumeV, o.Volume.getFull(volumeV)-1, i)
	return OK
}

func (o *OM) createBucket(e Entry, i int8) Answer {
	switch {
	case o.Volume.getFull(volumeV) == None:
		return VolumeNotFound
	case o.Bucket.getFull(e.Bucket) != None:
		return BucketAlreadyExists
	}
	o.Bucket.put(e.Bucket, Present, i)
	o.Volume.put(volumeV, o.Volume.getFull(volumeV)+1, i)
	return OK
}

func (o *OM) deleteVolume(i int8) Answer {
	switch {
	case o.Volume.getFull(volumeV) == None:
		return VolumeNotFound
	case o.Bucket.getFull(BucketB) != None || o.Bucket.getFull(BucketC) != None:
		return VolumeNotEmpty
	}
	o.Volume.putMarker(volumeV, i)
	return OK
}
