package om

import "interleave/engine"

// BlocksSwap returns why the flush thread cannot take the current buffer. It does so only when the
// ready one is empty (OzoneManagerDoubleBuffer.swapCurrentAndReadyBuffer).
func (o *OM) BlocksSwap(r *Rules) engine.Reason {
	if why := o.blocksFlushThread(r); !why.Well() {
		return why
	}
	switch {
	case o.Swapped > o.Flushed:
		return engine.Because("om{0} is still flushing older entries", int(r.Number))
	case o.Applied == o.Swapped:
		return engine.Because("the double buffer of om{0} is empty", int(r.Number))
	}
	return engine.Reason{}
}

// Swap makes the current buffer the ready one.
func (o *OM) Swap() { o.Swapped = o.Applied }

// BlocksFlush returns why the first ready batch cannot be committed. The flush of a SnapshotPurge
// takes the snapshot's lock, which its readers hold. A pause does not stop a flush that has begun.
func (o *OM) BlocksFlush(r *Rules) engine.Reason {
	if why := o.blocksUnlessUp(r); !why.Well() {
		return why
	}
	if o.Swapped == o.Flushed {
		return engine.Because("om{0} has not started a flush", int(r.Number))
	}
	from, to := o.Head(r)
	for i := from; i <= to; i++ {
		if o.Reader > 0 && r.Log.At(i).Op == SnapshotPurge {
			return engine.Because("om{0} cannot flush entry {1} while a client reads the snapshot", int(r.Number), int(i))
		}
	}
	return engine.Reason{}
}

// Head returns the first and the last entry of the first ready batch.
func (o *OM) Head(r *Rules) (from, to int8) {
	from = o.Flushed + 1
	return from, r.Split.batchEnd(r.Log, from, o.Swapped)
}

// Flush commits the first ready batch. While the batch is built, CreateSnapshot
// looks up the ids of its volume and bucket; a failure terminates the process
// and nothing of the batch is committed.
func (o *OM) Flush(r *Rules, rec *engine.Recorder) {
	from, to := o.Head(r)
	after := *o
	for i := from; i <= to; i++ {
		if o.Answers[i] != OK {
			continue // the response of a failed request writes no row
		}
		missing := o.lookUpCheckpointIDs(r, r.Log.At(i))
		if rec != nil {
			recordLookUpInDB(r, r.Log.At(i), missing, rec)
		}
		if missing != NoAnswer {
			o.Process = Terminated
			if rec != nil {
				logTermination(r, i, missing, rec)
			}
			return
		}
		after.writeRows(r.Log.At(i))
	}
	*o = after
	o.Flushed = to
	o.Ends |= 1 << to
	if rec != nil {
		logFlushed(r, from, to, rec)
	}
	if o.Flushed == o.Swapped {
		o.notifyFlushed(1)
	}
}

// lookUpCheckpointIDs looks up the volume and the bucket of a CreateSnapshot, as
// OmSnapshotManager.createOmSnapshotCheckpoint does. It returns the error, or NoAnswer if there is
// none. It sees RocksDB as it is before the batch.
func (o *OM) lookUpCheckpointIDs(r *Rules, e Entry) Answer {
	if e.Op != CreateSnapshot {
		return NoAnswer
	}
	volume := o.Volume.getFull(volumeV)
	bucket := o.Bucket.getFull(e.Bucket)
	if r.Version.IDsFromDB {
		volume = o.Volume.DB[volumeV]
		bucket = o.Bucket.DB[e.Bucket]
	}
	switch {
	case volume == None:
		return VolumeNotFound
	case bucket == None:
		return BucketNotFound
	}
	return NoAnswer
}

// writeRows puts the rows of an entry that succeeded into RocksDB
// (OMClientResponse.checkAndUpdateDB).
func (o *OM) writeRows(e Entry) {
	switch e.Op {
	case CreateSnapshot:
		o.Snapshot.DB[e.Snapshot] = Active
	case DeleteSnapshot:
		o.Snapshot.DB[e.Snapshot] = Deleted
	case SnapshotPurge:
		o.Snapshot.DB[e.Snapshot] = None
	case CreateBucket:
		o.Bucket.DB[e.Bucket] = Present
		o.Volume.DB[volumeV]++
	case DeleteBucket:
		o.Bucket.DB[e.Bucket] = None
		o.Volume.DB[volumeV]--
	case DeleteVolume:
		o.Volume.DB[volumeV] = None
	case CreateKey:
		o.Key.DB[keyK] = Present
	}
}

// notifyFlushed gives n flush notifications to an entry that waits.
func (o *OM) notifyFlushed(n int8) {
	if o.Waiting {
		o.ToGo = max(0, o.ToGo-n)
	}
}

// BlocksIdle returns why the flush thread has no idle round. Such a round is an event only while an
// entry waits for notifications. A pause does not stop it: the thread notifies in canFlush, and looks
// for a pause only when it has work.
func (o *OM) BlocksIdle(r *Rules) engine.Reason {
	if why := o.blocksUnlessUp(r); !why.Well() {
		return why
	}
	switch {
	case !o.Waiting || o.ToGo == 0:
		return engine.Because("om{0} does not wait for a flush", int(r.Number))
	case o.Swapped > o.Flushed:
		return engine.Because("om{0} is still flushing", int(r.Number))
	case o.Applied > o.Swapped:
		return engine.Because("om{0} has entries to flush", int(r.Number))
	}
	return engine.Reason{}
}

// Idle runs one round of the flush loop with nothing to flush. It takes a second, and gives two
// notifications.
func (o *OM) Idle() { o.notifyFlushed(2) }

// blocksFlushThread returns why the flush thread cannot begin new work.
func (o *OM) blocksFlushThread(r *Rules) engine.Reason {
	if why := o.blocksUnlessUp(r); !why.Well() {
		return why
	}
	if o.Paused {
		return engine.Because("the flush thread of om{0} is paused", int(r.Number))
	}
	return engine.Reason{}
}

// BlocksEvict returns why the OM cannot evict a batch from its caches. It does so only after the
// batch's flush.
func (o *OM) BlocksEvict(r *Rules) engine.Reason {
	if why := o.blocksUnlessUp(r); !why.Well() {
		return why
	}
	if o.Evicted == o.Flushed {
		return engine.Because("om{0} has nothing to evict", int(r.Number))
	}
	return engine.Reason{}
}

// Evict takes the oldest flushed batch, and removes each entry of the PARTIAL caches whose epoch is an index of
// that batch. The model leaves the delete markers of FULL caches in place, because removing them would not
// change any lookup.
func (o *OM) Evict(r *Rules, rec *engine.Recorder) {
	from, to := o.Oldest()
	o.Ends &^= 1 << to
	o.Evicted = to
	removed := o.Snapshot.evict(from, to)
	if key := o.Key.evict(from, to); key > 0 {
		removed = key
	}
	if rec != nil && removed > 0 {
		rec.Log(r.Name(), engine.Debug, "PartialTableCache", "CacheKey %s with epoch %d is removed from cache", r.cacheKey(removed), removed)
	}
}

// flushedBatchEnd returns the last entry of the flushed batch that begins at from.
func (o *OM) flushedBatchEnd(from int8) int8 {
	to := from
	for o.Ends&(1<<to) == 0 {
		to++
	}
	return to
}

// Oldest returns the first and the last entry of the flushed batch that eviction takes next.
func (o *OM) Oldest() (from, to int8) { return o.Evicted + 1, o.flushedBatchEnd(o.Evicted + 1) }
