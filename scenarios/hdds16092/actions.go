package hdds16092

import (
	"cmp"
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

type action = engine.Action[state]

// actions returns all actions, in the order in which events are listed. Each has one event for each
// OM. The bug is a snapshot that reads the applied index before advanceAppliedIndex, and writes it
// after commitBatch.
func (m *model) actions() []action {
	all := []action{
		{Name: "apply", Key: "a", Group: engine.GroupApply, Fair: true,
			Ozone: "OzoneManagerStateMachine.applyTransaction", Unless: m.blocksApply, Do: m.apply},
		{Name: "commit", Key: "c", Group: engine.GroupFlush, Fair: true, Absent: m.absentUnlessStoppable,
			Ozone: "OzoneManagerDoubleBuffer.flushBatch", Unless: m.blocksCommitBatch, Do: commitBatch},
		{Name: "advance", Key: "v", Group: engine.GroupFlush, Fair: true, Absent: m.absentUnlessStoppable,
			Ozone: "OzoneManagerStateMachine.updateLastAppliedTermIndex", Unless: m.blocksAdvanceAppliedIndex, Do: m.advanceAppliedIndex},
		{Name: "snapshot", Key: "s", Group: engine.GroupLog, Absent: m.absentUnlessStoppable,
			Ozone: "OzoneManagerStateMachine.takeSnapshot", Unless: m.blocksBeginSnapshot, Do: m.beginSnapshot},
		{Name: "write", Key: "w", Group: engine.GroupLog, Fair: true, Absent: m.absentUnlessStoppable,
			Ozone: "OzoneManagerStateMachine.takeSnapshotImpl", Unless: m.blocksFinishSnapshot, Do: m.finishSnapshot},
		{Name: "stop", Key: "st", Group: engine.GroupEnvironment, Absent: m.absentUnlessStoppable,
			Ozone: "OzoneManager.stop", Unless: m.blocksBeginShutdown, Do: m.beginShutdown},
		{Name: "end", Key: "en", Group: engine.GroupEnvironment, Fair: true, Absent: m.absentUnlessStoppable,
			Ozone: "OzoneManagerDoubleBuffer.stop", Unless: blocksFinishShutdown, Do: finishShutdown},
		{Name: "crash", Key: "cx", Group: engine.GroupEnvironment, Sign: engine.Fault, Absent: m.absentWithoutCrashes,
			Unless: blocksCrash, Do: crash},
		{Name: "restart", Key: "rs", Group: engine.GroupEnvironment, Fair: true, Absent: m.absentUnlessStoppable,
			Ozone: "OzoneManagerStateMachine.loadSnapshotInfoFromDB", Unless: blocksRestart, Do: m.restart},
	}
	for i := range all {
		all[i].Each = engine.Each(omArgs)
	}
	return all
}

// blocksApply returns why an OM cannot apply its next entry. The thread that hands out entries also
// takes the snapshots. After a restart, an OM needs a leader to tell it what is committed.
func (m *model) blocksApply(s *state, at engine.At) engine.Reason {
	switch o := &s.oms[at[0]]; {
	case !o.isRunning():
		return o.blocksUnlessRunning(at[0])
	case o.Taking:
		return engine.Because("om{0} is taking a Ratis snapshot", int(at[0])+1)
	case o.Handed == m.lastEntry():
		return engine.Because("om{0} has applied the whole log", int(at[0])+1)
	case o.hasStopped && !s.isMajorityRunning():
		return engine.Because("om{0} waits for a leader, and the two other OMs are down", int(at[0])+1)
	}
	return engine.Reason{}
}

// apply hands out the next entry, and executes it at once if it is a transaction (applyTransaction).
// An exception in the request terminates the OM.
func (m *model) apply(s *state, at engine.At, r *engine.Recorder) {
	x := at[0]
	o := &s.oms[x]
	i := o.Handed + 1
	if m.raftLog.At(i).Conf() {
		o.Conf()
	} else {
		o.Hand()
		o.Execute(&m.raftLog)
		a := o.cache.execute(i, m.requests[i-1])
		m.logApplied(x, i, a, r)
		if a == illegalArgument {
			o.exitProcess(terminated)
			return
		}
		o.answers[i] = a
	}
	if !m.canStop(x) && o.Executed > o.Flushed { // an OM that is only there for comparison
		commitBatch(s, at, r)
		m.advanceAppliedIndex(s, at, r)
	}
}

func (m *model) blocksCommitBatch(s *state, at engine.At) engine.Reason {
	o := &s.oms[at[0]]
	if !o.isRunning() {
		return o.blocksUnlessRunning(at[0])
	}
	return o.BlocksCommit(&m.flows[at[0]])
}

// commitBatch writes the rows of all executed entries and the transaction index to RocksDB, in one
// batch (flushBatch). The applied index is now behind, until advanceAppliedIndex.
func commitBatch(s *state, at engine.At, _ *engine.Recorder) {
	o := &s.oms[at[0]]
	o.Commit()
	o.db = o.cache
}

func (m *model) blocksAdvanceAppliedIndex(s *state, at engine.At) engine.Reason {
	o := &s.oms[at[0]]
	if !o.isRunning() {
		return o.blocksUnlessRunning(at[0])
	}
	return o.BlocksAdvance(&m.flows[at[0]])
}

// advanceAppliedIndex moves the applied index to the end of the committed batch
// (updateLastAppliedTermIndex).
func (m *model) advanceAppliedIndex(s *state, at engine.At, _ *engine.Recorder) {
	s.oms[at[0]].Advance(&m.flows[at[0]])
}

func (m *model) blocksBeginSnapshot(s *state, at engine.At) engine.Reason {
	o := &s.oms[at[0]]
	if !o.isRunning() {
		return o.blocksUnlessRunning(at[0])
	}
	return o.BlocksTake(&m.flows[at[0]])
}

// beginSnapshot reads the applied index for a Ratis snapshot (takeSnapshot).
func (m *model) beginSnapshot(s *state, at engine.At, _ *engine.Recorder) {
	o := &s.oms[at[0]]
	o.Take(m.snapshotRule(o, at[0]))
}

func (m *model) blocksFinishSnapshot(s *state, at engine.At) engine.Reason {
	o := &s.oms[at[0]]
	if !o.isRunning() {
		return o.blocksUnlessRunning(at[0])
	}
	return o.BlocksWrite(&m.flows[at[0]])
}

// finishSnapshot stores what the snapshot has read as the transaction index (takeSnapshotImpl). Without
// the patch, that may lower the index. The fix is the branch in [om.Recorded.Write], which keeps a
// higher one.
func (m *model) finishSnapshot(s *state, at engine.At, r *engine.Recorder) {
	o := &s.oms[at[0]]
	read := o.Read
	stored := o.Index
	o.Write(m.snapshotRule(o, at[0]))
	if r != nil {
		m.recordSnapshot(o, at[0], read, stored, r)
	}
	m.logSnapshot(o, at[0], read, r)
}

// blocksBeginShutdown returns why an OM cannot begin to shut down. Ratis first applies all that is
// committed, but does not wait for the double buffer.
func (m *model) blocksBeginShutdown(s *state, at engine.At) engine.Reason {
	if why := blocksCrash(s, at); !why.Well() {
		return why
	}
	switch o := &s.oms[at[0]]; {
	case o.Taking:
		return engine.Because("om{0} is taking a Ratis snapshot", int(at[0])+1)
	case o.Handed < m.lastEntry():
		return engine.Because("om{0} stops only after it has applied the last entry", int(at[0])+1)
	}
	return engine.Reason{}
}

// beginShutdown stops Ratis, which begins a last snapshot.
func (m *model) beginShutdown(s *state, at engine.At, r *engine.Recorder) {
	o := &s.oms[at[0]]
	o.phase = stopping
	o.hasStopped = true
	if o.Behind() {
		noteRefusedSnapshot(at[0], r)
	}
	if o.takesLastSnapshot() {
		m.beginSnapshot(s, at, r)
	}
}

// takesLastSnapshot reports whether a shutdown takes a snapshot. It does if Ratis has handed out an
// entry since the last one, unless the snapshot would have to wait for a flush
// (OzoneManagerStateMachine.takeSnapshot).
func (r *replica) takesLastSnapshot() bool { return !r.Behind() && r.Handed > r.Taken }

// blocksFinishShutdown returns why the process cannot exit. It waits for its snapshot and for the
// batch that the flush thread is at, but not for batches that have not begun.
func blocksFinishShutdown(s *state, at engine.At) engine.Reason {
	switch o := &s.oms[at[0]]; {
	case o.phase != stopping:
		return engine.Because("om{0} is not stopping", int(at[0])+1)
	case o.Taking:
		return engine.Because("om{0} must first finish its Ratis snapshot", int(at[0])+1)
	case o.Applied < o.Flushed:
		return engine.Because("om{0} must first advance its applied index to {1}", int(at[0])+1, int(o.Flushed))
	}
	return engine.Reason{}
}

func finishShutdown(s *state, at engine.At, _ *engine.Recorder) { s.oms[at[0]].exitProcess(down) }

// blocksCrash lets a running OM go down once in a run, by a crash or by a shutdown. That is a bound
// of the model.
func blocksCrash(s *state, at engine.At) engine.Reason {
	switch o := &s.oms[at[0]]; {
	case !o.isRunning():
		return o.blocksUnlessRunning(at[0])
	case o.hasStopped:
		return engine.Because("om{0} stops only once in this run", int(at[0])+1)
	}
	return engine.Reason{}
}

func crash(s *state, at engine.At, _ *engine.Recorder) {
	s.oms[at[0]].hasStopped = true
	s.oms[at[0]].exitProcess(down)
}

func blocksRestart(s *state, at engine.At) engine.Reason {
	if s.oms[at[0]].isRunning() {
		return engine.Because("om{0} is running", int(at[0])+1)
	}
	return engine.Reason{}
}

// restart starts an OM, which goes on after its transaction index (loadSnapshotInfoFromDB). Its
// indexes are there already, since exitProcess has set them.
func (m *model) restart(s *state, at engine.At, r *engine.Recorder) {
	o := &s.oms[at[0]]
	o.phase = up
	m.logRestart(at[0], o.Index, r)
}

// exitProcess ends the process of an OM, and sets its indexes back to the transaction index.
// RocksDB stays, and so do the answers to entries that the OM will not apply again.
func (r *replica) exitProcess(how phase) {
	r.Stop()
	r.phase = how
	r.cache = r.db
	for i := r.Index + 1; i <= maxLog; i++ {
		r.answers[i] = noAnswer
	}
}

// blocksUnlessRunning refuses every event of r, which is OM x, while it has no process.
func (r *replica) blocksUnlessRunning(x int8) engine.Reason {
	switch r.phase {
	case down:
		return engine.Because("om{0} is down", int(x)+1)
	case terminated:
		return engine.Because("om{0} has terminated", int(x)+1)
	}
	return engine.Reason{}
}

// isMajorityRunning reports whether enough OMs are running to have a leader.
func (s *state) isMajorityRunning() bool {
	running := 0
	for x := range s.oms {
		if s.oms[x].isRunning() {
			running++
		}
	}
	return 2*running > omCount
}

// absentUnlessStoppable removes the events of an OM that is only there for comparison.
func (m *model) absentUnlessStoppable(at engine.At) string {
	if m.canStop(at[0]) {
		return ""
	}
	return fmt.Sprintf("only om1 stops with stops=om1, and om%d flushes at once", at[0]+1)
}

func (m *model) absentWithoutCrashes(at engine.At) string {
	return cmp.Or(kit.NotOff(m.setup, "crash"), m.absentUnlessStoppable(at))
}
