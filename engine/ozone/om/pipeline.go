package om

import (
	"interleave/engine"
	"interleave/engine/ozone/raft"
)

// Pipeline tracks how far one OM has come with its committed entries. Its numbers are indexes into
// the Ratis log. A transaction passes four stages, so Flushed ≤ Swapped ≤ Executed ≤ Handed:
//
//	index     moved by  in Ozone                   the transaction is then
//	Handed    Hand      applyTransaction           in the apply queue
//	Executed  Execute   runCommand                 in the table cache and the current buffer
//	Swapped   Swap      swapCurrentAndReadyBuffer  in the ready buffer
//	Flushed   Flush     flushBatch                 in RocksDB
//
// A CONF entry, such as the startup entry of a leader, has only the first stage. So it overtakes the
// transactions in the apply queue, and the other three indexes never point to it.
//
// Applied is the last applied index that the state machine reports. It follows Flushed, and moves on
// to a CONF entry once all transactions before that entry are flushed. Notified and Skipped exist only to
// compute Applied.
//
// For example, let entries 1 to 3 be writes, and 4 a startup entry. With Handed 4, Executed 2 and
// Flushed 1, Ratis counts all four as applied, a read finds writes 1 and 2, and Applied is 1. Notified
// is 4 and Skipped is 3, so the flush of write 3 will move Applied to 4.
type Pipeline struct {
	Handed   int8 // last entry that Ratis has given to the state machine (StateMachineUpdater.appliedIndex)
	Executed int8 // last transaction that reads can find; "OM applied" in the diagram
	Swapped  int8 // last transaction that has left the current buffer
	Flushed  int8 // last transaction in RocksDB (transactionInfoTable)

	Applied  int8 // BaseStateMachine.lastAppliedTermIndex; "Last applied index" in the diagram
	Notified int8 // last CONF entry that the state machine was told of (lastNotifiedTermIndex)
	Skipped  int8 // last transaction before Notified (lastSkippedIndex)

	Calling bool // the updater is inside OzoneManagerStateMachine.notifyLeaderReady, for entry Handed+1
}

// Flow holds the configuration of a [Pipeline], which does not change in a run.
type Flow struct {
	Number  int8 // 1 is om1
	Permits int  // ozone.om.unflushed.transaction.max.count; 0: without limit
	Index   IndexRule
}

// Queue returns how many transactions the apply executor has yet to run: those in (Executed, Handed].
func (p *Pipeline) Queue(n *raft.Node) int { return n.Between(p.Executed, p.Handed) }

// Free returns how many permits for unflushed transactions are left.
func (p *Pipeline) Free(f *Flow, n *raft.Node) int {
	return f.Permits - n.Between(p.Flushed, p.Handed)
}

// isConfEntryNext reports whether the entry that Ratis hands out next is a CONF entry.
func (p *Pipeline) isConfEntryNext(n *raft.Node) bool { return n.At(p.Handed + 1).Conf() }

// isCurrentBufferEmpty reports whether every executed transaction has left the current buffer.
func (p *Pipeline) isCurrentBufferEmpty() bool { return p.Executed == p.Swapped }

// hasBatchInReadyBuffer reports whether a batch is swapped, and not yet in RocksDB.
func (p *Pipeline) hasBatchInReadyBuffer() bool { return p.Swapped > p.Flushed }

// blocksUpdater returns why Ratis' updater cannot hand out any entry.
func (p *Pipeline) blocksUpdater(f *Flow, n *raft.Node) engine.Reason {
	switch {
	case p.Calling:
		return engine.Because("om{0} is still starting as the leader", int(f.Number))
	case p.Handed >= n.Commit:
		return engine.Because("om{0} has taken all entries that it knows to be committed", int(f.Number))
	}
	return engine.Reason{}
}

// BlocksHand returns why the updater cannot hand out a transaction. It must be the next committed
// entry, and needs a permit (OzoneManagerDoubleBuffer.acquireUnFlushedTransactions).
func (p *Pipeline) BlocksHand(f *Flow, n *raft.Node) engine.Reason {
	if why := p.blocksUpdater(f, n); !why.Well() {
		return why
	}
	switch {
	case p.isConfEntryNext(n):
		return engine.Because("the next entry of om{0} is no write", int(f.Number))
	case f.Permits > 0 && p.Free(f, n) == 0:
		return engine.Because("om{0} must flush first: {1} writes are not flushed", int(f.Number), f.Permits)
	}
	return engine.Reason{}
}

// Hand puts the next transaction into the apply queue (applyTransaction). Ratis counts it as applied
// from now on, although it has not run.
func (p *Pipeline) Hand() { p.Handed++ }

// BlocksConf returns why the updater cannot hand out a CONF entry. It must be the next committed
// entry.
func (p *Pipeline) BlocksConf(f *Flow, n *raft.Node) engine.Reason {
	if why := p.blocksUpdater(f, n); !why.Well() {
		return why
	}
	if !p.isConfEntryNext(n) {
		return engine.Because("the next entry of om{0} is a write", int(f.Number))
	}
	return engine.Reason{}
}

// Conf tells the state machine of a CONF entry (notifyTermIndexUpdated), and
// the updater goes on. The entry does not pass through the executor.
func (p *Pipeline) Conf() {
	p.Handed++
	p.notifyTermIndexUpdated(p.Handed)
}

// BlocksExecute returns why the apply executor cannot run a transaction. It is one thread, and takes
// them in order.
func (p *Pipeline) BlocksExecute(f *Flow, n *raft.Node) engine.Reason {
	if p.Queue(n) == 0 {
		return engine.Because("the apply queue of om{0} is empty", int(f.Number))
	}
	return engine.Reason{}
}

// Next returns the transaction that the executor runs next, or 0 if its queue is empty.
func (p *Pipeline) Next(n *raft.Node) int8 {
	for i := p.Executed + 1; i <= p.Handed; i++ {
		if !n.At(i).Conf() {
			return i
		}
	}
	return 0
}

// Execute runs the oldest transaction of the apply queue (runCommand). Its rows go to the table cache,
// and its response to the current buffer.
func (p *Pipeline) Execute(n *raft.Node) { p.Executed = p.Next(n) }

// BlocksSwap returns why the flush thread cannot take the current buffer. It does so only when the
// ready one is empty.
func (p *Pipeline) BlocksSwap() engine.Reason {
	switch {
	case p.hasBatchInReadyBuffer():
		return engine.Because("older entries are still being flushed")
	case p.isCurrentBufferEmpty():
		return engine.Because("the double buffer is empty")
	}
	return engine.Reason{}
}

// Swap makes the current buffer the ready one (swapCurrentAndReadyBuffer).
func (p *Pipeline) Swap() { p.Swapped = p.Executed }

// BlocksFlush refuses a flush while the ready buffer is empty.
func (p *Pipeline) BlocksFlush() engine.Reason {
	if !p.hasBatchInReadyBuffer() {
		return engine.Because("no flush has started")
	}
	return engine.Reason{}
}

// Flush commits the ready buffer to RocksDB as one batch, which gives its permits back. It then moves the last
// applied index (flushBatch). In [Recorded], these two steps are separate events.
func (p *Pipeline) Flush(f *Flow) {
	p.commitBatch()
	p.advanceApplied(f)
}

// commitBatch writes the ready buffer to RocksDB.
func (p *Pipeline) commitBatch() { p.Flushed = p.Swapped }

// advanceApplied moves Applied to Flushed, or on to the CONF entry after it
// (updateLastAppliedTermIndex).
func (p *Pipeline) advanceApplied(f *Flow) { p.Applied = f.Index.appliedAfterFlush(p, p.Flushed) }

// Level returns the highest index that a read counts as applied while it waits for its read index. A
// transaction counts once it is executed. A CONF entry counts as soon as it is handed out, so Level
// can pass transactions that are still in the apply queue. With inOrder, a CONF entry counts only
// when all entries before it are executed.
func (p *Pipeline) Level(n *raft.Node, inOrder bool) int8 {
	switch {
	case !inOrder: // the last CONF entry may have overtaken the apply queue
		return max(p.Executed, n.Configuration(p.Handed))
	case p.Queue(n) == 0: // all that is handed out is done
		return max(p.Executed, p.Handed)
	}
	return p.Next(n) - 1 // the entry before the oldest one in the apply queue
}

// Stop drops all progress that is not in RocksDB, as the end of the process does. After a restart, all
// entries after Flushed are handed out again, including CONF entries.
func (p *Pipeline) Stop() { *p = idlePipelineAt(p.Flushed) }

// idlePipelineAt returns an idle pipeline that has flushed all entries through at.
func idlePipelineAt(at int8) Pipeline {
	return Pipeline{Handed: at, Executed: at, Swapped: at, Flushed: at, Applied: at}
}
