package hdds17579

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

// An action has a guard, blocksX, which returns why it cannot happen, and an effect X. An event is an
// action with its arguments. A Fair one that stays possible happens sooner or later, and the others may
// never happen. Calls that begin with "record" only describe an event for the page.
//
// The bug is a race between the actions of this file: reachStartupEntry can come before applyWrite,
// and leaderStatus does not notice.
type action = engine.Action[state]

// actions returns all actions, in the order of the list of events.
func (m *model) actions() []action {
	return slices.Concat(m.logActions(), m.applyActions(), m.readActions(), m.serviceActions(), m.faultActions())
}

// leaderStatus is getLeaderStatus of OzoneManagerRatisServer, on which reads, writes and background
// services rely. [om.Pipeline.Status] computes it:
//
//   - Without the patch, a leader is ready once Ratis has handed out its startup entry, whatever is still in
//     the apply queue.
//   - The patch is the branch NeedsTerm there: the last applied index must also be in the current term.
func (m *model) leaderStatus(s *state, x int8) om.Status {
	return s.oms[x].Status(&m.versions[x], &s.ring[x])
}

// applyActions returns the steps of a committed entry through one OM.
func (m *model) applyActions() []action {
	return forEachOM(
		action{Name: "hand", Key: "h", Group: engine.GroupApply, Fair: true, Absent: m.absentUnlessApplying,
			Ozone: "OzoneManagerStateMachine.applyTransaction", Unless: m.blocksQueueWrite, Do: m.queueWrite},
		action{Name: "conf", Key: "cf", Group: engine.GroupApply, Fair: true, Absent: m.absentUnlessApplying,
			Ozone: "RaftServerImpl.applyLogToStateMachine", Unless: m.blocksReachStartupEntry, Do: m.reachStartupEntry},
		action{Name: "conf-end", Key: "ce", Group: engine.GroupApply, Fair: true, Absent: m.absentUnlessCallbackWaits,
			Ozone: "OzoneManagerStateMachine.notifyLeaderReady", Unless: m.blocksReturnFromCallback, Do: m.returnFromCallback},
		action{Name: "apply", Key: "a", Group: engine.GroupApply, Fair: true, Absent: m.absentUnlessApplying,
			Ozone: "OzoneManagerStateMachine.runCommand", Unless: m.blocksApplyWrite, Do: m.applyWrite},
		action{Name: "swap", Key: "s", Group: engine.GroupFlush, Fair: true, Absent: m.absentUnlessFlushesAreEvents,
			Ozone: "OzoneManagerDoubleBuffer.swapCurrentAndReadyBuffer", Unless: m.blocksSwapBuffers, Do: m.swapBuffers},
		action{Name: "flush", Key: "f", Group: engine.GroupFlush, Fair: true, Absent: m.absentUnlessFlushesAreEvents,
			Ozone: "OzoneManagerDoubleBuffer.flushBatch", Unless: m.blocksFlushBatch, Do: m.flushBatch},
	)
}

// blocksQueueWrite requires that the next committed entry is a write, and that the OM is below its
// limit of unflushed writes.
func (m *model) blocksQueueWrite(s *state, at engine.At) engine.Reason {
	if why := s.blocksIfDown(at[0]); !why.Well() {
		return why
	}
	o, n := s.omAndLog(at[0])
	return o.BlocksHand(&m.flows[at[0]], n)
}

// queueWrite is OzoneManagerStateMachine.applyTransaction. It only puts the write into the apply
// queue, but Ratis counts it as applied from now on.
func (m *model) queueWrite(s *state, at engine.At, _ *engine.Recorder) { s.oms[at[0]].Hand() }

// blocksReachStartupEntry requires that the next committed entry is a configuration entry. In this
// model each one is the startup entry of a term. It does not wait for the apply queue.
func (m *model) blocksReachStartupEntry(s *state, at engine.At) engine.Reason {
	if why := s.blocksIfDown(at[0]); !why.Well() {
		return why
	}
	o, n := s.omAndLog(at[0])
	return o.BlocksConf(&m.flows[at[0]], n)
}

// reachStartupEntry is RaftServerImpl.applyLogToStateMachine for a configuration entry. If the OM
// leads that term, Ratis now calls it ready, and calls notifyLeaderReady. That returns at once, except
// in the version callback-waits.
func (m *model) reachStartupEntry(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	o, n := s.omAndLog(x)
	entry := o.Handed + 1
	recordConfiguration(x, entry, n, rec)
	if entry == n.StartIndex() {
		m.recordLeaderReady(s, x, rec)
		if m.versions[x].CallbackWaits {
			o.Calling = true
			m.resumeStartupWait(s)
			return
		}
	}
	m.finishStartupEntry(s, x)
}

// finishStartupEntry tells the state machine of the entry's index, and then the reads that wait
// (StateMachineUpdater.applyLog). A read that waited for the leader is among them by then.
func (m *model) finishStartupEntry(s *state, x int8) {
	o := &s.oms[x]
	o.Calling = false
	o.Conf()
	m.resumeStartupWait(s)
	m.signalReadIndex(s, x, o.Handed)
}

// blocksReturnFromCallback requires that the OM is in notifyLeaderReady, and its apply queue is empty.
func (m *model) blocksReturnFromCallback(s *state, at engine.At) engine.Reason {
	if why := s.blocksIfDown(at[0]); !why.Well() {
		return why
	}
	o, n := s.omAndLog(at[0])
	switch queue := o.Queue(n); {
	case !o.Calling:
		return engine.Because("{0:om} is not in notifyLeaderReady", int(at[0]))
	case queue > 0:
		return engine.Because("{0:om} waits until its apply queue is empty: {1|entry|entries} to go", int(at[0]), queue)
	}
	return engine.Reason{}
}

// returnFromCallback ends OzoneManagerStateMachine.notifyLeaderReady in the version callback-waits.
func (m *model) returnFromCallback(s *state, at engine.At, _ *engine.Recorder) {
	m.finishStartupEntry(s, at[0])
}

// blocksApplyWrite requires a write in the apply queue, whose bucket is not locked.
func (m *model) blocksApplyWrite(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksIfDown(x); !why.Well() {
		return why
	}
	o, n := s.omAndLog(x)
	if why := o.BlocksExecute(&m.flows[x], n); !why.Well() {
		return why
	}
	if m.isApplyBlocked(s, x) {
		i := o.Next(n)
		return engine.Because("{2:om} cannot apply entry {0}: bucket {1:bucket} is locked", int(i), int(bucketOf(m.writeAt(n, i))), int(x))
	}
	return engine.Reason{}
}

// applyWrite is OzoneManagerStateMachine.runCommand for the oldest write of the apply queue. Reads find its key from
// now on. The client gets OK only from the leader that took the write. If that leader has stepped down since, it has
// failed the request.
func (m *model) applyWrite(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	o, n := s.omAndLog(x)
	o.Execute(n)
	i := o.Executed
	if n.Role == raft.Leader && n.At(i).Term == n.Term {
		s.client.acked.add(i)
		recordAcknowledgement(x, rec)
	}
	if m.flushingAtOnce.Has(x) {
		o.Swap()
		o.Flush(&m.flows[x])
	}
	m.resumeStartupWait(s)
	m.signalReadIndex(s, x, i)
}

// isApplyBlocked reports whether the oldest write of the apply queue needs a bucket that is locked.
func (m *model) isApplyBlocked(s *state, x int8) bool {
	o, n := s.omAndLog(x)
	return o.lockedBuckets.has(bucketOf(m.writeAt(n, o.Next(n))))
}

// blocksSwapBuffers requires writes in the current buffer, and that the last batch is flushed.
func (m *model) blocksSwapBuffers(s *state, at engine.At) engine.Reason {
	if why := s.blocksFlushThread(at[0]); !why.Well() {
		return why
	}
	return s.oms[at[0]].BlocksSwap()
}

// swapBuffers is OzoneManagerDoubleBuffer.swapCurrentAndReadyBuffer. All applied writes that are not
// flushed become one batch.
func (m *model) swapBuffers(s *state, at engine.At, _ *engine.Recorder) { s.oms[at[0]].Swap() }

// blocksFlushBatch requires a batch in the ready buffer.
func (m *model) blocksFlushBatch(s *state, at engine.At) engine.Reason {
	if why := s.blocksFlushThread(at[0]); !why.Well() {
		return why
	}
	return s.oms[at[0]].BlocksFlush()
}

// flushBatch is OzoneManagerDoubleBuffer.flushBatch. It commits the batch to RocksDB, and moves the
// last applied index to its end, or onto a startup entry that follows it. The patch waits for that.
func (m *model) flushBatch(s *state, at engine.At, _ *engine.Recorder) {
	s.oms[at[0]].Flush(&m.flows[at[0]])
}

// blocksFlushThread requires that the OM is running, and its flush thread is not paused.
func (s *state) blocksFlushThread(x int8) engine.Reason {
	if why := s.blocksIfDown(x); !why.Well() {
		return why
	}
	if s.oms[x].flushPaused {
		return engine.Because("{0:om} has paused flushing", int(x))
	}
	return engine.Reason{}
}

// blocksIfDown requires that the OM is running.
func (s *state) blocksIfDown(x int8) (why engine.Reason) {
	if s.oms[x].down {
		why = downReason(x)
	}
	return why
}

// downReason is a function of its own, so that the compiler inlines blocksIfDown.
//
//go:noinline
func downReason(x int8) engine.Reason { return engine.Because("{0:om} is down", int(x)) }

// blocksCall requires that both ends of a call are running and connected.
func (s *state) blocksCall(from, to int8) engine.Reason {
	if why := s.blocksIfDown(from); !why.Well() {
		return why
	}
	if why := s.blocksIfDown(to); !why.Well() {
		return why
	}
	switch {
	case s.partitioned.Has(from):
		return engine.Because("{0:om} is partitioned", int(from))
	case s.partitioned.Has(to):
		return engine.Because("{0:om} is partitioned", int(to))
	}
	return engine.Reason{}
}

var omArgs = kit.Replicas("om", oms)

// forEachOM gives each action one event for each OM.
func forEachOM(actions ...action) []action {
	for i := range actions {
		actions[i].Each = engine.Each(omArgs)
	}
	return actions
}

// eachOMWith returns the arguments of an action that has an OM and one of second.
func eachOMWith(second []engine.Arg) (all [][]engine.Arg) {
	for _, x := range omArgs {
		for _, y := range second {
			all = append(all, []engine.Arg{x, y})
		}
	}
	return all
}
