package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

// logActions returns the client's writes, and what Ratis does to replicate them and to elect a leader.
func (m *model) logActions() []action {
	eachOM := engine.Each(omArgs)
	return []action{
		{Name: "write", Key: "w", Group: engine.GroupClient, Component: "client", Each: eachOM, Absent: m.absentUnlessMayLead,
			Ozone: "OzoneManagerRatisServer.submitRequest", Unless: m.blocksSubmitWrite, Do: m.submitWrite},
		{Name: "replicate", Key: "r", Group: engine.GroupLog, Fair: true, Each: engine.Pairs(omArgs), Absent: m.absentUnlessLeaderAndPeer,
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksReplicate, Do: m.replicate},
		{Name: "commit", Key: "c", Group: engine.GroupLog, Fair: true, Each: eachOM, Absent: m.absentUnlessMayLead,
			Ozone: "LeaderStateImpl.updateCommit", Unless: m.blocksCommit, Do: m.commit},
		{Name: "learn", Key: "l", Group: engine.GroupLog, Fair: true, Each: eachOM, Absent: m.absentUnlessApplyingFollower,
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksHeartbeat, Do: m.heartbeat},
		{Name: "elect", Key: "el", Group: engine.GroupLog, Sign: engine.Election, Each: eachOM, Absent: m.absentUnlessElectable,
			Ozone: "OzoneManager.transferLeadership", Unless: m.blocksElect, Do: m.elect},
		{Name: "elect", Key: "el", Group: engine.GroupLog, Sign: engine.Election, Each: candidatesAndVoters(), Absent: m.absentUnlessElectable,
			Ozone: "LeaderElection.run", Unless: m.blocksElect, Do: m.elect},
		{Name: "step-down", Key: "sd", Group: engine.GroupLog, Fair: true, Each: eachOM, Absent: m.absentUnlessLeaderMayBeCutOff,
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksStepDown, Do: m.stepDown},
	}
}

// blocksSubmitWrite requires a leader that reports ready (OzoneManagerRatisUtils.checkLeaderStatus).
// Otherwise the client retries. The other cases are bounds of the model, and the client's own order.
func (m *model) blocksSubmitWrite(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksIfDown(x); !why.Well() {
		return why
	}
	n := &s.ring[x]
	switch m.leaderStatus(s, x) {
	case om.NotLeader:
		return engine.Because("{0:om} is not the leader", int(x))
	case om.LeaderNotReady:
		return m.notReadyReason(s, x)
	}
	switch {
	case n.Term == 1 && n.Between(0, n.Last) >= int(m.firstTermWrites):
		return engine.Because("this run has at most {0|write|writes} to the first leader", int(m.firstTermWrites))
	case n.Term > 1 && countLaterWrites(n)+s.client.bucketNotFound >= m.laterWrites:
		return engine.Because("this run has at most {0|write|writes} to later leaders", int(m.laterWrites))
	case n.Last >= raft.MaxLog:
		return engine.Because("the log of this run is full: {0} entries", raft.MaxLog)
	case m.writesNeedBucket && m.nextWriteNumber(n) > 1 && !s.client.acked.has(firstWriteIndex):
		return engine.Because("the client waits until its bucket exists")
	}
	return engine.Reason{}
}

// submitWrite is OzoneManagerRatisServer.submitRequest. preExecute runs on what the leader has
// applied so far. Unless it fails, the write is appended to the leader's log.
func (m *model) submitWrite(s *state, at engine.At, rec *engine.Recorder) {
	m.recordStatusCall(s, at[0], rec)
	x := at[0]
	recordRequest(x, rec)
	s.noteEarlyAdmission(x)
	if m.lacksBucket(s, x) {
		if m.failsWithoutBucket {
			s.client.bucketNotFound++
			recordBucketNotFound(x, rec)
			return
		}
		s.client.builtForOldLayout = true
	}
	s.ring.Write(x)
}

// notReadyReason returns what a leader that is not ready waits for.
func (m *model) notReadyReason(s *state, x int8) engine.Reason {
	o := &s.oms[x]
	n := &s.ring[x]
	switch {
	case !o.StartupDone(&om.Readiness{}, n):
		return engine.Because("{0:om} is not ready: it has not reached entry {1}, its startup entry", int(x), int(n.StartIndex()))
	case !o.StartupDone(&m.versions[x], n):
		return engine.Because("{0:om} is not ready: it has not applied the writes of earlier terms", int(x))
	}
	return engine.Because("{0:om} is not ready: its last applied index is still in an earlier term", int(x))
}

// lacksBucket reports whether the next write needs the bucket that the first one creates, and the OM
// has not applied that one.
func (m *model) lacksBucket(s *state, x int8) bool {
	n := &s.ring[x]
	return m.writesNeedBucket && m.nextWriteNumber(n) > 1 && s.oms[x].Executed < m.indexOfWrite(n, 1)
}

// blocksReplicate requires that leader at[0] reaches follower at[1], and has an entry that it lacks.
func (m *model) blocksReplicate(s *state, at engine.At) engine.Reason {
	if why := s.blocksCall(at[0], at[1]); !why.Well() {
		return why
	}
	return s.ring.BlocksReplicate(at[0], at[1], raft.Previous{})
}

// replicate is RaftServerImpl.appendEntriesAsync with one entry.
func (m *model) replicate(s *state, at engine.At, rec *engine.Recorder) {
	s.ring.Replicate(at[0], at[1])
	s.leaderUnknown = s.leaderUnknown.Without(at[1])
	recordAppend(at[0], at[1], rec)
	m.resumeStartupWait(s)
}

// blocksCommit requires that a majority has an uncommitted entry of the leader's own term.
func (m *model) blocksCommit(s *state, at engine.At) engine.Reason {
	if why := s.blocksIfDown(at[0]); !why.Well() {
		return why
	}
	return s.ring.BlocksCommit(at[0])
}

// commit is LeaderStateImpl.updateCommit.
func (m *model) commit(s *state, at engine.At, _ *engine.Recorder) { s.ring.Advance(at[0]) }

// blocksHeartbeat requires that the leader of the highest term reaches the OM, and has news for it.
func (m *model) blocksHeartbeat(s *state, at engine.At) engine.Reason {
	l := s.leader()
	f := at[0]
	switch {
	case l < 0:
		return engine.Because("no leader is up")
	case l == f:
		return engine.Because("{0:om} is the leader", int(f))
	}
	if why := s.blocksCall(l, f); !why.Well() {
		return why
	}
	if s.leaderUnknown.Has(f) && s.ring[f].Term == s.ring[l].Term {
		return engine.Reason{} // it learns whom to ask for a read index
	}
	return s.ring.BlocksLearn(l, f)
}

// heartbeat is RaftServerImpl.appendEntriesAsync without an entry. The follower learns the term, the
// leader and the commit index.
func (m *model) heartbeat(s *state, at engine.At, rec *engine.Recorder) {
	l := s.leader()
	s.ring.Learn(l, at[0])
	s.leaderUnknown = s.leaderUnknown.Without(at[0])
	recordHeartbeat(l, at[0], rec)
	m.resumeStartupWait(s)
}

// blocksElect requires a voter that the candidate reaches, and whose log is not ahead of its own. A
// single OM needs none. As in Ratis, it does not matter what the candidate has applied.
func (m *model) blocksElect(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksIfDown(x); !why.Well() {
		return why
	}
	if s.ring[x].Role == raft.Leader {
		return engine.Because("{0:om} is already the leader", int(x))
	}
	if m.members.Len() == 1 {
		return m.blocksNewTerm(s, raft.Only(x))
	}
	v := m.voter(s, at)
	switch {
	case v < 0:
		return engine.Because("no leader is running that could hand over")
	case namedVoter(at) != noOM && v == s.ring.Leads(m.members):
		return engine.Because("{0:om} is the leader: it hands over without a vote", int(v))
	}
	if why := s.blocksCall(x, v); !why.Well() {
		return why
	}
	if why := s.ring.BlocksElect(x, raft.Only(x, v)); !why.Well() {
		return why
	}
	return m.blocksNewTerm(s, raft.Only(x, v))
}

// elect is OzoneManager.transferLeadership, or LeaderElection.run if the event names a voter. The OM
// leads a new term and appends its startup entry. Only the voter takes the term with it. The third OM
// learns it later, even if it is the old leader.
func (m *model) elect(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	among := raft.Only(x)
	if m.members.Len() > 1 {
		among = among.With(m.voter(s, at))
	}
	s.ring.Elect(x, among)
	s.leaderUnknown = s.leaderUnknown.Without(x)
	m.forgetLeader(s, among.Without(x))
	recordElected(x, s.ring[x].Term, rec)
	m.resumeStartupWait(s)
}

// candidatesAndVoters returns the arguments of the elections that name a voter.
func candidatesAndVoters() [][]engine.Arg {
	pairs := engine.Pairs(omArgs)
	for _, pair := range pairs {
		pair[1].N = int8(newOptionalOM(pair[1].N))
	}
	return pairs
}

// namedVoter returns the voter that an election names, or noOM for a transfer of leadership.
func namedVoter(at engine.At) optionalOM { return optionalOM(at[1]) }

// voter returns the OM whose vote elects the candidate: the named one, or else the old leader. It
// returns -1 if there is none.
func (m *model) voter(s *state, at engine.At) int8 {
	if v := namedVoter(at); v != noOM {
		return v.number()
	}
	return s.ring.Leads(m.members) // also one that is deposed: its vote counts like any other
}

// blocksNewTerm bounds the model: it requires a term to spare, and room for a startup entry.
func (m *model) blocksNewTerm(s *state, among raft.Peers) engine.Reason {
	for i := range s.ring {
		if among.Has(int8(i)) && s.ring[i].Term >= m.maxTerms {
			return engine.Because("this run has at most {0} terms", int(m.maxTerms))
		}
	}
	if s.ring[om1].Last >= raft.MaxLog || s.ring[om2].Last >= raft.MaxLog {
		return engine.Because("the log of this run is full: {0} entries", raft.MaxLog)
	}
	return engine.Reason{}
}

// blocksStepDown requires a leader that reaches an OM of a higher term, but not the new leader. A heartbeat from the
// new leader has the same effect, and a second event for it would only add interleavings.
func (m *model) blocksStepDown(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksIfDown(x); !why.Well() {
		return why
	}
	if why := s.ring.BlocksStepDown(x, s.reachableFrom(x)); !why.Well() {
		return why
	}
	if l := s.leader(); l >= 0 && s.reachableFrom(x).Has(l) {
		return engine.Because("{0:om} hears of the new term from the leader {1:om}", int(x), int(l))
	}
	return engine.Reason{}
}

// stepDown makes a leader a follower, because RaftServerImpl.appendEntriesAsync has answered its
// heartbeat with a higher term.
func (m *model) stepDown(s *state, at engine.At, _ *engine.Recorder) {
	s.ring.StepDown(at[0], s.reachableFrom(at[0]))
	m.forgetLeader(s, raft.Only(at[0]))
	m.resumeStartupWait(s)
}

// knownLeader returns the leader that an OM knows of, or -1. An OM forgets its leader when it votes
// (ServerState.grantVote) or restarts. The next append or heartbeat brings one (ServerState.setLeader).
func (m *model) knownLeader(s *state, x int8) int8 {
	if s.leaderUnknown.Has(x) {
		return -1
	}
	return s.ring.LeaderOf(x)
}

// forgetLeader makes OMs forget their leader. Only reads through Ratis depend on that. In setups without such reads
// it does nothing, so that the search has fewer states.
func (m *model) forgetLeader(s *state, who raft.Peers) {
	if m.usesReadIndex {
		s.leaderUnknown |= who & m.applying
	}
}
