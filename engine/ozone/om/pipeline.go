package om

import (
	"interleave/engine"
	"interleave/engine/ozone/raft"
)

// Pipeline is the way of committed entries through one OM, as positions in its
// Ratis log: Flushed ≤ Swapped ≤ Executed ≤ Handed. Executed, Swapped and Flushed
// are always indexes of transactions, because CONF entries take another way:
// they are done when they are handed out.
//
// Three of the numbers are called "applied" in Ozone: Handed is that of Ratis'
// updater, Executed is what lookups and clients see, and Applied is the state
// machine's own, which moves when entries are flushed.
type Pipeline struct {
	Handed   int8 // StateMachineUpdater.appliedIndex: last entry handed out
	Executed int8 // last transaction that the apply executor has run: in the caches. The stage says "OM applied".
	Swapped  int8 // last transaction that has left the current buffer
	Flushed  int8 // last transaction in RocksDB (transactionInfoTable)

	Applied  int8 // BaseStateMachine.lastAppliedTermIndex, which waits for the flush: the stage's "Last applied index"
	Notified int8 // last CONF entry that the state machine was told of
	Skipped  int8 // last index before Notified that it was not told of

	Calling bool // the updater is inside OzoneManagerStateMachine.notifyLeaderReady, for entry Handed+1
}

// Flow holds what stays the same while a [Pipeline] runs.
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
	case n.At(p.Handed + 1).Conf():
		return engine.Because("the next entry of om{0} is no write", int(f.Number))
	case f.Permits > 0 && p.Free(f, n) == 0:
		return engine.Because("om{0} must flush first: {1} writes are not flushed", int(f.Number), f.Permits)
	}
	return engine.Reason{}
}

// Hand queues the entry on the apply executor. Ratis counts it as applied.
func (p *Pipeline) Hand() { p.Handed++ }

// BlocksConf returns why the updater cannot hand out a CONF entry. It must be the next committed
// entry.
func (p *Pipeline) BlocksConf(f *Flow, n *raft.Node) engine.Reason {
	if why := p.blocksUpdater(f, n); !why.Well() {
		return why
	}
	if !n.At(p.Handed + 1).Conf() {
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

// Execute runs the next transaction (validateAndUpdateCache); its response goes
// to the current buffer.
func (p *Pipeline) Execute(n *raft.Node) { p.Executed = p.Next(n) }

// BlocksSwap returns why the flush thread cannot take the current buffer. It does so only when the
// ready one is empty.
func (p *Pipeline) BlocksSwap() engine.Reason {
	switch {
	case p.Swapped > p.Flushed:
		return engine.Because("older entries are still being flushed")
	case p.Executed == p.Swapped:
		return engine.Because("the double buffer is empty")
	}
	return engine.Reason{}
}

// Swap makes the current buffer the ready one.
func (p *Pipeline) Swap() { p.Swapped = p.Executed }

// BlocksFlush refuses a flush while the ready buffer is empty.
func (p *Pipeline) BlocksFlush() engine.Reason {
	if p.Swapped == p.Flushed {
		return engine.Because("no flush has started")
	}
	return engine.Reason{}
}

// Flush commits the ready buffer, one batch, to RocksDB, gives its permits back
// and moves the applied index. Recorded has an event for either half.
func (p *Pipeline) Flush(f *Flow) {
	p.commitBatch()
	p.advanceApplied(f)
}

func (p *Pipeline) commitBatch() { p.Flushed = p.Swapped }

func (p *Pipeline) advanceApplied(f *Flow) { p.Applied = f.Index.appliedAfterFlush(p, p.Flushed) }

// Level returns the highest index that the ReadIndex wait takes for applied: a CONF entry as soon as
// it is handed out, a transaction when it is executed. With inOrder a CONF entry counts only when all
// before it is executed.
func (p *Pipeline) Level(n *raft.Node, inOrder bool) int8 {
	switch {
	case !inOrder:
		return max(p.Executed, n.Configuration(p.Handed))
	case p.Queue(n) == 0:
		return max(p.Executed, p.Handed)
	}
	return p.Next(n) - 1
}

// Stop loses what is not in RocksDB. The log of before is applied again from
// there, CONF entries too.
func (p *Pipeline) Stop() { *p = pipelineAfter(p.Flushed) }

// pipelineAfter returns an idle pipeline that has flushed all entries through at.
func pipelineAfter(at int8) Pipeline {
	return Pipeline{Handed: at, Executed: at, Swapped: at, Flushed: at, Applied: at}
}
