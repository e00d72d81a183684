package om

import "interleave/engine"

// BlocksPause refuses a pause unless the flush thread is running.
func (o *OM) BlocksPause(r *Rules) engine.Reason { return o.blocksFlushThread(r) }

// Pause stops the flush thread, as a test hook of Ozone does.
func (o *OM) Pause() { o.Paused = true }

// BlocksUnpause refuses to resume a flush thread that is not paused.
func (o *OM) BlocksUnpause(r *Rules) engine.Reason {
	if why := o.blocksUnlessUp(r); !why.Well() {
		return why
	}
	if !o.Paused {
		return engine.Because("the flush thread of om{0} is not paused", int(r.Number))
	}
	return engine.Reason{}
}

// Unpause lets the flush thread go on.
func (o *OM) Unpause() { o.Paused = false }

// BlocksOpen returns why a client cannot open a snapshot. It must be active, and its checkpoint exists
// only after its flush.
func (o *OM) BlocksOpen(r *Rules, snapshot int8) engine.Reason {
	if why := o.blocksUnlessUp(r); !why.Well() {
		return why
	}
	switch {
	case o.Reader > 0:
		return engine.Because("a client reads a snapshot on om{0} already", int(r.Number))
	case o.Snapshot.DB[snapshot] == None:
		return engine.Because("om{0} has not flushed the snapshot", int(r.Number))
	case o.Snapshot.getPartial(snapshot) != Active:
		return engine.Because("the snapshot is deleted on om{0}", int(r.Number))
	}
	return engine.Reason{}
}

// Open records that a client holds a snapshot open.
func (o *OM) Open(snapshot int8) { o.Reader = snapshot + 1 }

// BlocksClose refuses to close a snapshot that is not open.
func (o *OM) BlocksClose(r *Rules) engine.Reason {
	if why := o.blocksUnlessUp(r); !why.Well() {
		return why
	}
	if o.Reader == 0 {
		return engine.Because("no client reads a snapshot on om{0}", int(r.Number))
	}
	return engine.Reason{}
}

// Close lets the client release its snapshot.
func (o *OM) Close() { o.Reader = 0 }

// BlocksCrash refuses the crash of a process that is not running.
func (o *OM) BlocksCrash(r *Rules) engine.Reason { return o.blocksUnlessUp(r) }

// Crash loses what is volatile: caches, buffers, the wait, and the answers of
// entries that are not flushed, which will be run again.
func (o *OM) Crash() {
	o.dropVolatileState()
	o.Process = Down
}

// BlocksRestart refuses to start a process that is running.
func (o *OM) BlocksRestart(r *Rules) engine.Reason {
	if o.Process == Up {
		return engine.Because("om{0} is running", int(r.Number))
	}
	return engine.Reason{}
}

// Restart starts the process from RocksDB.
func (o *OM) Restart() {
	o.dropVolatileState()
	o.Process = Up
}

// dropVolatileState drops all that is not in RocksDB, as the end of the process does.
func (o *OM) dropVolatileState() {
	for i := o.Flushed + 1; i < MaxLog; i++ {
		o.Answers[i] = NoAnswer
	}
	o.reloadAt(o.Flushed)
	o.Paused = false
}

// reloadAt drops buffers, caches and waits, and goes on from a RocksDB that has all entries through
// the given one.
func (o *OM) reloadAt(through int8) {
	o.Applied = through
	o.Swapped = through
	o.Flushed = through
	o.Evicted = through
	o.Ends = 0
	o.Waiting = false
	o.ToGo = 0
	o.Reader = 0
	o.loadCaches()
}

// BlocksInstall returns why o cannot install a checkpoint of the OM from. The checkpoint must have all
// that o has applied, and o's apply thread must not be waiting.
func (o *OM) BlocksInstall(r *Rules, from *OM, source *Rules) engine.Reason {
	if why := from.blocksUnlessUp(source); !why.Well() {
		return why
	}
	if why := o.blocksUnlessUp(r); !why.Well() {
		return why
	}
	switch {
	case o.Waiting:
		return engine.Because("om{0} waits inside entry {1}", int(r.Number), int(o.Applied)+1)
	case from.Flushed == 0:
		return engine.Because("om{0} has flushed nothing yet", int(source.Number))
	case from.Flushed < o.Applied:
		return engine.Because("om{0} has flushed less than om{1} has applied", int(source.Number), int(r.Number))
	}
	return engine.Reason{}
}

// Install replaces RocksDB with the other OM's checkpoint, and continues from there. The responses that o has
// already given do not change.
func (o *OM) Install(from *OM) {
	o.Volume.DB = from.Volume.DB
	o.Bucket.DB = from.Bucket.DB
	o.Snapshot.DB = from.Snapshot.DB
	o.Key.DB = from.Key.DB
	o.reloadAt(from.Flushed)
}
