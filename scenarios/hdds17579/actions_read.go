package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

// readActions returns the steps of a read. All but the first are for reads that go through Ratis.
func (m *model) readActions() []action {
	eachOM := engine.Each(omArgs)
	return []action{
		{Name: "read", Key: "rd", Group: engine.GroupClient, Fair: true, Component: "client", Each: eachOMWith(modeArgs), Absent: m.needsReadMode,
			Ozone: "OzoneManagerProtocolServerSideTranslatorPB.submitReadRequestToOM", Unless: m.blocksSubmitRead, Do: m.submitRead},
		{Name: "index", Key: "ix", Group: engine.GroupClient, Fair: true, Each: eachOM, Absent: m.absentUnlessReadIndexIsUsed,
			Ozone: "RaftServerImpl.getReadIndex", Unless: m.blocksTakeReadIndex, Do: m.takeReadIndex},
		{Name: "serve", Key: "sv", Group: engine.GroupClient, Fair: true, Each: eachOM, Absent: m.absentUnlessReadIndexIsUsed,
			Ozone: "OzoneManagerStateMachine.query", Unless: m.blocksServeRead, Do: m.serveRead},
		{Name: "timeout", Key: "to", Group: engine.GroupClient, Fair: true, Each: eachOM, Absent: m.absentUnlessReadCanHang,
			Ozone: "ReadRequests.ReadIndexQueue", Unless: m.blocksTimeOutRead, Do: m.timeOutRead},
	}
}

// blocksSubmitRead requires that the client waits for no other read.
func (m *model) blocksSubmitRead(s *state, at engine.At) engine.Reason {
	if why := s.blocksIfDown(at[0]); !why.Well() {
		return why
	}
	if r := &s.client.read; r.isOpen() {
		return engine.Because("the client waits for its read at {0:om}", int(r.om))
	}
	return engine.Reason{}
}

// submitRead is OzoneManagerProtocolServerSideTranslatorPB.submitReadRequestToOM. The leader status,
// the read's mode and the options decide its way: see [om.ReadOptions.Route]. A leader that reports
// ready answers a default read at once.
func (m *model) submitRead(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	mode := om.Mode(at[1])
	status := m.leaderStatus(s, x)
	way := m.readOptions.Route(&m.versions[x], mode, status)
	r := read{mode: mode, om: x, arrivedAtLeader: status != om.NotLeader, owedThrough: s.indexOwedOnArrival(x, way)}
	recordRequest(x, rec)
	m.recordStatusCall(s, x, rec)
	switch way {
	case om.Local:
		m.answerRead(s, r, rec)
	case om.Ratis:
		r.phase = inRatis
		s.client.read = r
	case om.RejectNotReady:
		m.rejectRead(s, x, mode, notReady, rec)
	case om.RejectNotLeader:
		m.rejectRead(s, x, mode, notLeader, rec)
	}
}

// answerRead looks the keys up in the table cache and RocksDB. So it finds the writes that the OM has
// executed, and none of its apply queue.
func (m *model) answerRead(s *state, r read, rec *engine.Recorder) {
	o := &s.oms[r.om]
	answer := read{phase: answered, mode: r.mode, om: r.om, foundThrough: o.Executed, lockedBuckets: o.lockedBuckets}
	answer.owedThrough = m.indexOwedAfterAnswer(s, &answer, r.owedThrough)
	if answer.isStale() {
		answer.arrivedAtLeader = r.arrivedAtLeader // decides which freshness property the answer violates
	}
	s.client.read = answer
	recordAnswer(r.om, rec)
}

// rejectRead ends the read with an exception.
func (m *model) rejectRead(s *state, x int8, mode om.Mode, why rejection, rec *engine.Recorder) {
	s.client.read = read{phase: rejected, mode: mode, om: x, rejection: why}
	recordRejection(x, why, rec)
}

// blocksTakeReadIndex requires that the OM leads or reaches its leader, and that a majority confirms
// that leader. Ratis looks at the role now, which may have changed since the read arrived. Nobody is
// asked by a single OM, or by a leader that Ratis does not call ready yet.
func (m *model) blocksTakeReadIndex(s *state, at engine.At) engine.Reason {
	x := at[0]
	r := &s.client.read
	if r.phase != inRatis || r.om != x {
		return engine.Because("no read waits for Ratis on {0:om}", int(x))
	}
	if why := s.blocksIfDown(x); !why.Well() {
		return why
	}
	l := x
	if s.ring[x].Role != raft.Leader {
		l = m.knownLeader(s, x)
		if l < 0 {
			return engine.Because("{0:om} knows no leader", int(x))
		}
		if why := s.blocksCall(x, l); !why.Well() {
			return why
		}
	}
	if m.members.Len() == 1 || !s.oms[l].StartupDone(&m.versions[l], &s.ring[l]) {
		return engine.Reason{}
	}
	return s.ring.BlocksConfirm(l, s.reachableFrom(l)&m.members)
}

// takeReadIndex is RaftServerImpl.getReadIndex. The read index is the leader's commit index. If Ratis
// does not call the leader ready yet, it is the index of the startup entry, and the read first waits
// for that leader. A single OM always gives its commit index.
func (m *model) takeReadIndex(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	r := &s.client.read
	r.indexFrom = x
	if s.ring[x].Role != raft.Leader {
		r.indexFrom = m.knownLeader(s, x)
		recordReadIndexCall(x, r.indexFrom, rec)
	}
	l := r.indexFrom
	n := &s.ring[l]
	if m.members.Len() > 1 && !s.oms[l].StartupDone(&m.versions[l], n) {
		r.phase = awaitsStartup
		r.readIndex = n.StartIndex()
		return
	}
	r.readIndex = n.Commit
	m.awaitReadIndex(s)
}

// resumeStartupWait resumes a read that waits for Ratis to call its leader ready. If that OM no longer leads the
// term, the read fails. Every effect that can make a leader ready or end its leadership calls this function.
func (m *model) resumeStartupWait(s *state) {
	r := &s.client.read
	if r.phase != awaitsStartup {
		return
	}
	l := &s.oms[r.indexFrom]
	n := &s.ring[r.indexFrom]
	switch {
	case n.Role != raft.Leader || n.StartIndex() != r.readIndex || l.down:
		s.client.read = read{phase: rejected, mode: r.mode, om: r.om, rejection: readFailed}
	case l.StartupDone(&m.versions[r.indexFrom], n):
		m.awaitReadIndex(s)
	}
}

// awaitReadIndex puts the read into the ReadRequests.ReadIndexQueue. In Ratis 3.0 to 3.2.1 it looks
// once at the state machine's last applied index, and after that only signalReadIndex releases it.
func (m *model) awaitReadIndex(s *state) {
	r := &s.client.read
	r.phase = awaitsReadIndex
	r.indexFrom = 0
	r.signalled = m.waitsForSignal[r.om] && s.oms[r.om].Applied >= r.readIndex
}

// signalReadIndex tells a read that waits for a signal on OM x that an index counts as applied. Later
// versions of Ratis need no signal, as blocksServeRead shows.
func (m *model) signalReadIndex(s *state, x, index int8) {
	r := &s.client.read
	if r.phase != awaitsReadIndex || r.om != x || !m.waitsForSignal[x] {
		return
	}
	if m.versions[x].NotifiesInOrder {
		o, n := s.omAndLog(x)
		index = o.Level(n, true)
	}
	if index >= r.readIndex {
		r.signalled = true
	}
}

// blocksServeRead requires that the read index counts as applied: see [om.Pipeline.Level]. A startup
// entry counts as soon as Ratis hands it out, even if earlier writes are still in the apply queue. The
// patch does not change that.
func (m *model) blocksServeRead(s *state, at engine.At) engine.Reason {
	x := at[0]
	r := &s.client.read
	switch {
	case r.om != x || r.phase != awaitsStartup && r.phase != awaitsReadIndex:
		return engine.Because("no read waits on {0:om}", int(x))
	case r.phase == awaitsStartup:
		return engine.Because("the read waits until {0:om} reaches entry {1}, its startup entry", int(r.indexFrom), int(r.readIndex))
	}
	o, n := s.omAndLog(x)
	if level := o.Level(n, m.versions[x].NotifiesInOrder); !m.waitsForSignal[x] && level < r.readIndex {
		return engine.Because("the read waits until {1:om} has passed entry {0}", int(r.readIndex), int(x))
	}
	if m.waitsForSignal[x] && !r.signalled {
		return engine.Because("the read waits for {1:om} to signal entry {0}", int(r.readIndex), int(x))
	}
	return engine.Reason{}
}

// serveRead is OzoneManagerStateMachine.query.
func (m *model) serveRead(s *state, _ engine.At, rec *engine.Recorder) {
	m.answerRead(s, s.client.read, rec)
}

// blocksTimeOutRead requires a read that waits and cannot go on. Ratis 3.2.1 starts its clock only when
// a leader has the read index, so a read that waits for the OM's own startup entry has no limit there.
func (m *model) blocksTimeOutRead(s *state, at engine.At) engine.Reason {
	x := at[0]
	r := &s.client.read
	if r.om != x || !r.isOpen() {
		return engine.Because("no read waits on {0:om}", int(x))
	}
	if r.phase == inRatis && m.blocksTakeReadIndex(s, at).Well() || m.blocksServeRead(s, at).Well() {
		return engine.Because("the read on {0:om} can go on", int(x))
	}
	if m.waitsForSignal[x] && r.phase == awaitsStartup && r.indexFrom == x {
		return engine.Because("the read waits without a time limit until {0:om} reaches its startup entry", int(x))
	}
	return engine.Reason{}
}

// timeOutRead fails a read that has waited for ten seconds in the ReadRequests.ReadIndexQueue.
func (m *model) timeOutRead(s *state, at engine.At, rec *engine.Recorder) {
	m.rejectRead(s, at[0], s.client.read.mode, readFailed, rec)
}
