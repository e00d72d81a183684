package hdds16832

import "interleave/engine"

// logActions returns the client's writes, and what Ratis does to replicate them.
func (m *model) logActions() []action {
	return []action{
		{Name: "write", Key: "w", Group: engine.GroupClient, Component: "client", Each: argsForEachOM(),
			Ozone: "OzoneManagerRatisServer.submitRequest", Unless: m.blocksSubmitWrite, Do: m.submitWrite},
		{Name: "replicate", Key: "r", Group: engine.GroupLog, Fair: true, Each: engine.Pairs(omArgs),
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksReplicate, Do: m.replicate},
		{Name: "commit", Key: "c", Group: engine.GroupLog, Fair: true, Each: argsForEachOM(),
			Ozone: "LeaderStateImpl.updateCommit", Unless: m.blocksCommit, Do: m.commit},
		{Name: "learn", Key: "l", Group: engine.GroupLog, Fair: true, Each: argsForEachOM(),
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksHeartbeat, Do: m.heartbeat},
	}
}

// blocksSubmitWrite adds the bounds of the model to blocksAnyWrite.
func (m *model) blocksSubmitWrite(s *state, at engine.At) engine.Reason {
	l := at[0]
	if why := s.blocksAnyWrite(l); !why.Well() {
		return why
	}
	if written := s.ring[l].Writes(); written >= m.maxWrites() {
		return engine.Because("this run has at most {0|write|writes}", m.maxWrites())
	}
	return m.blocksIfLogFull(s, l)
}

// submitWrite is OzoneManagerRatisServer.submitRequest. It appends a write to the leader's log.
func (m *model) submitWrite(s *state, at engine.At, rec *engine.Recorder) {
	s.ring.Write(at[0])
	recordWrite(at[0], rec)
}

// blocksAnyWrite requires a running leader, and that no change of members is under way.
func (s *state) blocksAnyWrite(l int8) engine.Reason {
	if why := s.blocksUnlessUp(l); !why.Well() {
		return why
	}
	if why := s.ring.BlocksLead(l); !why.Well() {
		return why
	}
	return s.blocksWhileChanging()
}

// blocksReplicate requires that leader at[0] can append to follower at[1], and has not purged the next
// entry that the follower lacks.
func (m *model) blocksReplicate(s *state, at engine.At) engine.Reason {
	if why := m.blocksAppend(s, at[0], at[1]); !why.Well() {
		return why
	}
	return s.ring.BlocksReplicate(at[0], at[1], m.previousEntry(s, at[0]))
}

// replicate is RaftServerImpl.appendEntriesAsync with one entry.
func (m *model) replicate(s *state, at engine.At, rec *engine.Recorder) {
	s.ring.Replicate(at[0], at[1])
	recordAppend(at[0], at[1], rec)
}

// blocksCommit requires that a majority has an uncommitted entry of the leader's own term.
func (m *model) blocksCommit(s *state, at engine.At) engine.Reason {
	if why := s.blocksUnlessUp(at[0]); !why.Well() {
		return why
	}
	return s.ring.BlocksCommit(at[0])
}

// commit is LeaderStateImpl.updateCommit.
func (m *model) commit(s *state, at engine.At, _ *engine.Recorder) { s.ring.Advance(at[0]) }

// blocksHeartbeat requires that the leader of the highest term can append to the OM, and has news for it.
func (m *model) blocksHeartbeat(s *state, at engine.At) engine.Reason {
	l := s.leader()
	f := at[0]
	switch {
	case l < 0:
		return engine.Because("there is no leader")
	case l == f:
		return engine.Because("{0:om} is the leader", int(f))
	}
	if why := m.blocksAppend(s, l, f); !why.Well() {
		return why
	}
	return s.ring.BlocksLearn(l, f)
}

// heartbeat is RaftServerImpl.appendEntriesAsync without an entry. The follower learns the term and
// the commit index.
func (m *model) heartbeat(s *state, at engine.At, rec *engine.Recorder) {
	l := s.leader()
	s.ring.Learn(l, at[0])
	recordHeartbeat(l, at[0], rec)
}

// blocksAppend requires that the leader reaches the follower, and that no install is in progress there
// (RaftServerImpl.checkInconsistentAppendEntries).
func (m *model) blocksAppend(s *state, l, f int8) engine.Reason {
	if why := s.blocksCall(l, f); !why.Well() {
		return why
	}
	if s.oms[f].install.Busy(&m.rules[f]) {
		return engine.Because("{0:om} rejects entries while it installs a checkpoint", int(f))
	}
	return engine.Reason{}
}
