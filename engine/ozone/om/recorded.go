package om

import "interleave/engine"

// Recorded is a [Pipeline] whose RocksDB has a transaction index. That index has two writers. The
// commit of a batch writes it within the batch. A Ratis snapshot writes the applied index, which moves
// a moment after the commit. So a flush is two events here, Commit and Advance, and so is a snapshot:
// Take and Write.
type Recorded struct {
	Pipeline
	Index int8 // transactionInfoTable: it claims that RocksDB has all entries through this one
	Rows  int8 // last transaction whose rows really are in RocksDB, whatever Index says

	Taking bool // a Ratis snapshot has begun and has not written yet
	Read   int8 // the index that this snapshot will write, or Kept if it will write none
	Taken  int8 // index of the last Ratis snapshot, as Ratis knows it
}

// Kept is the value of Read for a snapshot that will leave the transaction index as it is.
const Kept int8 = -1

// SnapshotRule says how a Ratis snapshot writes the index
// (OzoneManagerStateMachine.takeSnapshot).
type SnapshotRule int8

// The rules.
const (
	SnapshotOverwrites SnapshotRule = iota // writes over any index: the bug of HDDS-16092
	SnapshotCompares                       // writes only over a lower one, but compares when it begins
	SnapshotOrdered                        // compares and writes under one lock: the fix
)

// appliedIndexLags reports whether the last batch is committed, and the applied index has not followed
// yet. That is the window of HDDS-16092.
func (r *Recorded) appliedIndexLags() bool { return r.Applied < r.Flushed }

// BlocksCommit returns why the flush thread cannot commit a batch. The thread handles one batch at a time, and a
// batch is finished only when the applied index has moved.
func (r *Recorded) BlocksCommit(f *Flow) engine.Reason {
	switch {
	case r.appliedIndexLags():
		return engine.Because("om{0} must first advance its applied index to {1}", int(f.Number), int(r.Flushed))
	case r.Executed == r.Flushed:
		return engine.Because("om{0} has nothing to flush", int(f.Number))
	}
	return engine.Reason{}
}

// Commit writes the double buffer to RocksDB as one batch, which includes the transaction index. The
// swap is part of this event, since an entry that is executed between swap and commit waits for the
// next batch anyway.
func (r *Recorded) Commit() {
	r.Swap()
	r.commitBatch()
	r.Index = r.Flushed
	r.Rows = max(r.Rows, r.Flushed)
}

// BlocksAdvance returns why the applied index cannot move. That takes the lock of the state machine,
// which a snapshot holds from its read to its write.
func (r *Recorded) BlocksAdvance(f *Flow) engine.Reason {
	switch {
	case !r.appliedIndexLags():
		return engine.Because("the applied index of om{0} is up to date", int(f.Number))
	case r.Taking:
		return engine.Because("om{0} must first finish its Ratis snapshot", int(f.Number))
	}
	return engine.Reason{}
}

// Advance moves the applied index (OzoneManagerStateMachine.updateLastAppliedTermIndex).
func (r *Recorded) Advance(f *Flow) { r.advanceApplied(f) }

// Behind reports whether a snapshot has to wait: a CONF entry is known, and transactions
// before it are not flushed yet.
func (r *Recorded) Behind() bool { return r.Applied < r.Skipped }

// SnapshotIndex returns the index that a snapshot would read now: the higher of the applied index and the index of
// the last CONF entry. With IndexHead, the CONF entry is ahead only while a snapshot has to wait. With the older
// rules, the applied index can stay behind that entry.
func (r *Recorded) SnapshotIndex() int8 { return max(r.Applied, r.Notified) }

// BlocksTake returns why a Ratis snapshot cannot begin. One thread hands out entries and takes
// snapshots. It takes one only if the applied index has moved since the last
// (StateMachineUpdater.shouldTakeSnapshot).
func (r *Recorded) BlocksTake(f *Flow) engine.Reason {
	switch {
	case r.Taking:
		return engine.Because("om{0} is taking a Ratis snapshot", int(f.Number))
	case r.Applied <= r.Taken:
		return engine.Because("om{0} already has a Ratis snapshot at its applied index", int(f.Number))
	case r.Behind():
		return engine.Because("om{0} must first advance its applied index to {1}", int(f.Number), int(r.Skipped))
	}
	return engine.Reason{}
}

// Take begins a Ratis snapshot: it reads the index that it will write.
func (r *Recorded) Take(rule SnapshotRule) {
	r.Taking = true
	r.Read = r.SnapshotIndex()
	if rule == SnapshotCompares {
		r.skipSnapshotWriteUnlessHigher()
	}
}

// skipSnapshotWriteUnlessHigher makes the snapshot write nothing, unless what it has read is above
// the transaction index.
func (r *Recorded) skipSnapshotWriteUnlessHigher() {
	if r.Index >= r.Read {
		r.Read = Kept
	}
}

// BlocksWrite refuses to finish a snapshot that has not begun.
func (r *Recorded) BlocksWrite(f *Flow) engine.Reason {
	if !r.Taking {
		return engine.Because("om{0} is not taking a Ratis snapshot", int(f.Number))
	}
	return engine.Reason{}
}

// Write ends a Ratis snapshot: it writes the index that it has read.
func (r *Recorded) Write(rule SnapshotRule) {
	if rule == SnapshotOrdered { // the fix of HDDS-16092
		r.skipSnapshotWriteUnlessHigher()
	}
	if r.Read != Kept {
		r.Index = r.Read
	}
	r.Taking = false
	r.Read = 0
	r.Taken = r.Index
}

// Stop loses what is not in RocksDB. The log is applied again from where the
// database says that it ends (OzoneManagerStateMachine.loadSnapshotInfoFromDB).
func (r *Recorded) Stop() {
	r.Pipeline = idlePipelineAt(r.Index)
	r.Taking = false
	r.Read = 0
	r.Taken = r.Index
}
