package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

// blocksWork is the reason common to everything that an OM does.
func (s *state) blocksWork(x int8) (why engine.Reason) {
	if s.oms[x].down {
		why = isDown(x)
	}
	return why
}

// isDown is a function of its own, so that the compiler inlines blocksWork.
//
//go:noinline
func isDown(x int8) engine.Reason { return engine.Because("{0:om} is down", int(x)) }

// blocksCall: both ends of a call must be up and connected.
func (s *state) blocksCall(from, to int8) engine.Reason {
	if why := s.blocksWork(from); !why.Well() {
		return why
	}
	if why := s.blocksWork(to); !why.Well() {
		return why
	}
	switch {
	case s.cut.Has(from):
		return engine.Because("{0:om} is partitioned", int(from))
	case s.cut.Has(to):
		return engine.Because("{0:om} is partitioned", int(to))
	}
	return engine.Reason{}
}

// blocksWrite: a request is admitted by a leader that is ready
// (OzoneManagerRatisUtils.checkLeaderStatus); otherwise its client asks again.
func (m *model) blocksWrite(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksWork(x); !why.Well() {
		return why
	}
	n := &s.ring[x]
	switch m.status(s, x) {
	case om.NotLeader:
		return engine.Because("{0:om} is not the leader", int(x))
	case om.LeaderNotReady:
		return m.notReady(s, x)
	}
	switch {
	case n.Term == 1 && n.Between(0, n.Last) >= int(m.early):
		return engine.Because("this run has at most {0|write|writes} to the first leader", int(m.early))
	case n.Term > 1 && m.lateWrites(n)+int8(s.client.refused) >= m.late:
		return engine.Because("this run has at most {0|write|writes} to later leaders", int(m.late))
	case n.Last >= raft.MaxLog:
		return engine.Because("the log of this run is full: {0} entries", raft.MaxLog)
	case m.buckets && m.nextWrite(n) > 1 && s.client.acked&(1<<2) == 0:
		return engine.Because("the client waits until its bucket exists")
	}
	return engine.Reason{}
}

// notReady says what a leader waits for that is not ready.
func (m *model) notReady(s *state, x int8) engine.Reason {
	o, n := &s.oms[x], &s.ring[x]
	if !o.StartupDone(&m.code[x], n) {
		return engine.Because("{0:om} is not ready: it has not reached entry {1}, its startup entry", int(x), int(n.StartIndex()))
	}
	return engine.Because("{0:om} is not ready: its last applied index is still in an earlier term", int(x))
}

// lateWrites are the writes of later terms in a log.
func (m *model) lateWrites(n *raft.Node) int8 {
	many := int8(0)
	for i := int8(1); i <= n.Last; i++ {
		if e := n.At(i); e.Term > 1 && !e.Conf() {
			many++
		}
	}
	return many
}

// submit runs preExecute on the state of the leader, and adds the request to its log.
func (m *model) submit(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	o, n, c := &s.oms[x], &s.ring[x], &s.client
	rec.Message("client", omNames[x], "submitRequest")
	if start := n.StartIndex(); o.Executed < n.Transaction(start) && c.lacked == 0 {
		c.lacked = m.missing(s, x, o.Executed)
	}
	if m.lacksBucket(s, x) {
		if m.refuses {
			c.refused++
			tellRefused(x, rec)
			return
		}
		c.layout = true
	}
	s.ring.Write(x)
}

// lacksBucket reports whether an OM prepares a key without the bucket, or the
// new bucket, that the first write makes.
func (m *model) lacksBucket(s *state, x int8) bool {
	n := &s.ring[x]
	return m.buckets && m.nextWrite(n) > 1 && s.oms[x].Executed < m.place(n, 1)
}

// nextWrite is the number that the next write of a log gets.
func (m *model) nextWrite(n *raft.Node) int8 {
	if n.Term == 1 {
		return int8(n.Between(0, n.Last)) + 1
	}
	return m.early + m.lateWrites(n) + 1
}

// missing is the first transaction of a log after an index.
func (m *model) missing(s *state, x, executed int8) int8 {
	n := &s.ring[x]
	for i := executed + 1; i <= n.Last; i++ {
		if !n.At(i).Conf() {
			return i
		}
	}
	return 0
}

func (m *model) blocksReplicate(s *state, at engine.At) engine.Reason {
	if why := s.blocksCall(at[0], at[1]); !why.Well() {
		return why
	}
	return s.ring.BlocksReplicate(at[0], at[1], raft.Previous{})
}

func (m *model) replicate(s *state, at engine.At, rec *engine.Recorder) {
	s.ring.Replicate(at[0], at[1])
	s.unheard = s.unheard.Without(at[1])
	rec.Message(omNames[at[0]], omNames[at[1]], "appendEntries")
	m.settle(s)
}

func (m *model) blocksCommit(s *state, at engine.At) engine.Reason {
	if why := s.blocksWork(at[0]); !why.Well() {
		return why
	}
	return s.ring.BlocksCommit(at[0])
}

// known is the leader that an OM takes for its own, or -1 when it knows of none:
// a vote, like a start, forgets the leader, and the first append or heartbeat of
// a new one brings it (ServerState.grantVote, ServerState.setLeader).
func (m *model) known(s *state, x int8) int8 {
	if s.unheard.Has(x) {
		return -1
	}
	return s.ring.LeaderOf(x)
}

// forget makes OMs forget their leader, if reads depend on it.
func (m *model) forget(s *state, who raft.Peers) {
	if m.indexed {
		s.unheard |= who & m.whole
	}
}

// blocksLearn: an OM hears from the leader of the highest term.
func (m *model) blocksLearn(s *state, at engine.At) engine.Reason {
	l, f := s.leader(), at[0]
	switch {
	case l < 0:
		return engine.Because("no leader is up")
	case l == f:
		return engine.Because("{0:om} is the leader", int(f))
	}
	if why := s.blocksCall(l, f); !why.Well() {
		return why
	}
	if s.unheard.Has(f) && s.ring[f].Term == s.ring[l].Term {
		return engine.Reason{} // whom to ask for a read index is news too
	}
	return s.ring.BlocksLearn(l, f)
}

func (m *model) learn(s *state, at engine.At, rec *engine.Recorder) {
	l := s.leader()
	s.ring.Learn(l, at[0])
	s.unheard = s.unheard.Without(at[0])
	rec.Message(omNames[l], omNames[at[0]], "heartbeat")
	m.settle(s)
}

// voter returns the OM whose vote makes another one the leader: the old leader in a transfer, or
// the OM that the event names. -1: there is none.
func (m *model) voter(s *state, at engine.At) int8 {
	if at[1] > 0 {
		return at[1] - 1
	}
	return s.ring.Leads(m.members) // also one that is deposed: its vote counts like any other
}

func (m *model) blocksElect(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksWork(x); !why.Well() {
		return why
	}
	if s.ring[x].Role == raft.Leader {
		return engine.Because("{0:om} is already the leader", int(x))
	}
	if m.members.Len() == 1 {
		return m.blocksTerm(s, raft.Only(x))
	}
	v := m.voter(s, at)
	switch {
	case v < 0:
		return engine.Because("no leader is running that could hand over")
	case at[1] > 0 && v == s.ring.Leads(m.members):
		return engine.Because("{0:om} is the leader: it hands over without a vote", int(v))
	}
	if why := s.blocksCall(x, v); !why.Well() {
		return why
	}
	if why := s.ring.BlocksElect(x, raft.Only(x, v)); !why.Well() {
		return why
	}
	return m.blocksTerm(s, raft.Only(x, v))
}

// blocksTerm: a setup has a last term.
func (m *model) blocksTerm(s *state, among raft.Peers) engine.Reason {
	for i := range s.ring {
		if among.Has(int8(i)) && s.ring[i].Term >= m.terms {
			return engine.Because("this run has at most {0} terms", int(m.terms))
		}
	}
	if s.ring[om1].Last >= raft.MaxLog || s.ring[om2].Last >= raft.MaxLog {
		return engine.Because("the log of this run is full: {0} entries", raft.MaxLog)
	}
	return engine.Reason{}
}

// elect makes an OM the leader of a new term. Only its voter takes the term with
// it: the third OM learns it later, also when it is the old leader.
func (m *model) elect(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	among := raft.Only(x)
	if m.members.Len() > 1 {
		among = among.With(m.voter(s, at))
	}
	s.ring.Elect(x, among)
	s.unheard = s.unheard.Without(x)
	m.forget(s, among.Without(x))
	tellElected(x, s.ring[x].Term, rec)
	m.settle(s)
}

// blocksStepDown leaves it to the heartbeat of the new leader where that reaches the old one. Both
// end the old term, and two events for one thing would only multiply the orders.
func (m *model) blocksStepDown(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksWork(x); !why.Well() {
		return why
	}
	if why := s.ring.BlocksStepDown(x, s.reach(x)); !why.Well() {
		return why
	}
	if l := s.leader(); l >= 0 && s.reach(x).Has(l) {
		return engine.Because("{0:om} hears of the new term from the leader {1:om}", int(x), int(l))
	}
	return engine.Reason{}
}

func (m *model) stepDown(s *state, at engine.At, _ *engine.Recorder) {
	s.ring.StepDown(at[0], s.reach(at[0]))
	m.forget(s, raft.Only(at[0]))
	m.settle(s)
}
