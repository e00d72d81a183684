package hdds16832

import (
	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
)

// ringActions returns the actions that change the members of the ring, or its leader.
func (m *model) ringActions() []action {
	return []action{
		{Name: "start", Key: "st", Group: engine.GroupLog, Each: argsForEachOM(),
			Ozone: "OzoneManager.start", Unless: m.blocksStart, Do: m.start},
		{Name: "bootstrap", Key: "bs", Group: engine.GroupLog, Each: argsForEachOM(),
			Ozone: "OzoneManager.bootstrap", Unless: m.blocksBootstrap, Do: m.bootstrap},
		{Name: "decommission", Key: "dc", Group: engine.GroupLog, Each: argsForEachOM(), Absent: m.absentIfOff("decommission"),
			Ozone: "OMAdminProtocolServerSideImpl.decommission → OzoneManagerRatisServer.removeOMFromRatisRing", Unless: m.blocksDecommission, Do: m.decommission},
		{Name: "elect", Key: "el", Group: engine.GroupLog, Sign: engine.Election, Each: argsForEachOM(),
			Ozone: "OzoneManager.transferLeadership", Unless: m.blocksElect, Do: m.elect},
		// Without a partition every OM that is up takes part in each election.
		{Name: "step-down", Key: "sd", Group: engine.GroupLog, Fair: true, Each: argsForEachOM(), Absent: m.absentIfOff("cut"),
			Ozone: "RaftServerImpl.appendEntriesAsync", Unless: m.blocksStepDown, Do: m.stepDown},
	}
}

// The ways in which an OM starts, for [ha.Started].
const (
	regularly   = false
	toBootstrap = true
)

// blocksStart requires an OM of the initial configuration that has not started yet.
func (m *model) blocksStart(s *state, at engine.At) engine.Reason {
	x := at[0]
	switch {
	case s.oms[x].process != notStarted:
		return engine.Because("{0:om} has started already", int(x))
	case !s.config.Has(x):
		return engine.Because("{0:om} must be bootstrapped first", int(x))
	case m.startsAlone && x != om1:
		return engine.Because("{0:om} is decommissioned, and must be bootstrapped again", int(x))
	}
	return engine.Reason{}
}

// start is the first OzoneManager.start of an OM. An OM that starts alone has no snapshot provider. It leads at
// once, and has applied its startup entry.
func (m *model) start(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	s.oms[x] = ozoneManager{process: up, members: ha.Started(&m.rules[x], s.config, regularly, rec)}
	if s.config == raft.Only(x) {
		s.ring.Lead(x, 1)
		s.oms[x].applied = s.ring[x].Last
	}
}

// blocksBootstrap requires an OM that is no member. om2 comes before om3, unless it can be decommissioned.
func (m *model) blocksBootstrap(s *state, at engine.At) engine.Reason {
	x := at[0]
	if s.oms[x].process != notStarted || s.config.Has(x) {
		return engine.Because("{0:om} is a member already", int(x))
	}
	if x == om3 && !s.config.Has(om2) && !m.allowsDecommission {
		return engine.Because("{0:om} is bootstrapped after {1:om}", int(om3), int(om2))
	}
	return m.blocksMembershipChange(s)
}

// bootstrap is OzoneManager.bootstrap. The OM is added to every ozone-site.xml and starts, and the
// leader appends a configuration entry with it. The others add it as a peer when they apply that entry.
func (m *model) bootstrap(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	l := s.leader()
	s.config = s.config.With(x)
	s.oms[x] = ozoneManager{process: up, members: ha.Started(&m.rules[x], s.config, toBootstrap, rec)}
	s.ring.Reconfigure(l, s.ring[l].Members().With(x))
	recordBootstrap(x, l, rec)
}

// blocksDecommission requires that the OM is om2, and a follower in a ring of three.
func (m *model) blocksDecommission(s *state, at engine.At) engine.Reason {
	x := at[0]
	switch l := s.leader(); {
	case x != om2:
		return engine.Because("only {0:om} can be decommissioned in this run", int(om2))
	case !s.config.Has(x):
		return engine.Because("{0:om} is no member", int(x))
	case l == x:
		return engine.Because("{0:om} is the leader. Another OM must lead first", int(x))
	case l >= 0 && s.ring[l].Members().Len() < oms:
		return engine.Because("{0:om} is decommissioned only when all three are members", int(x))
	}
	return m.blocksMembershipChange(s)
}

// decommission is OzoneManagerRatisServer.removeOMFromRatisRing. The OM also leaves every
// ozone-site.xml and stops. It comes back with empty storage, or not at all.
func (m *model) decommission(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	l := s.leader()
	s.config = s.config.Without(x)
	s.oms[x] = ozoneManager{}
	s.ring[x] = raft.Node{}
	s.ring.Reconfigure(l, s.ring[l].Members().Without(x))
	recordDecommission(x, l, rec)
}

// blocksMembershipChange follows the procedure for a bootstrap or a decommission. It requires a leader,
// that all members are running and connected, and that the last change is complete.
func (m *model) blocksMembershipChange(s *state) engine.Reason {
	l := s.leader()
	if l < 0 {
		return engine.Because("there is no leader")
	}
	for i := range s.oms {
		if x := int8(i); s.ring[l].Members().Has(x) && (s.oms[i].process != up || s.partitioned.Has(x)) {
			return engine.Because("members change only while all OMs are running and connected. {0:om} is not", i)
		}
	}
	if why := s.blocksWhileChanging(); !why.Well() {
		return why
	}
	return m.blocksIfLogFull(s, l)
}

// blocksWhileChanging requires that the last bootstrap or decommission is complete: every member that
// is running has applied it. That bounds the model, and is no check of Ozone.
func (s *state) blocksWhileChanging() engine.Reason {
	l := s.leader()
	if l < 0 {
		return engine.Reason{}
	}
	ring := s.ring[l].Members()
	changed := s.ring[l].Changed()
	for i := range s.oms {
		if ring.Has(int8(i)) && s.oms[i].process == up && s.oms[i].lastConfApplied < changed {
			return engine.Because("first {0:om} must apply entry {1}, the new configuration", i, int(changed))
		}
	}
	return engine.Reason{}
}

// blocksOverlap is blocksWhileChanging for an election or a snapshot. With overlap=on, those wait only for a
// decommission.
func (m *model) blocksOverlap(s *state) engine.Reason {
	if m.allowsOverlap && s.lastChangeAddsMember() {
		return engine.Reason{}
	}
	return s.blocksWhileChanging()
}

// lastChangeAddsMember reports whether the last change of members in the leader's log is a bootstrap.
func (s *state) lastChangeAddsMember() bool {
	l := s.leader()
	if l < 0 {
		return false
	}
	before := s.ring[l]
	before.Last = max(before.Changed()-1, 0)
	return s.ring[l].Members().Len() > before.Members().Len()
}

// blocksElect requires the votes of a majority, from the OMs that the candidate reaches. The model
// also needs a term to spare, and room for the startup entry.
func (m *model) blocksElect(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksUnlessUp(x); !why.Well() {
		return why
	}
	if why := m.blocksOverlap(s); !why.Well() {
		return why
	}
	if why := s.ring.BlocksElect(x, s.reachableFrom(x)); !why.Well() {
		return why
	}
	for i := range s.ring {
		if s.reachableFrom(x).Has(int8(i)) && s.ring[i].Term >= m.maxTerms {
			return engine.Because("this run has at most {0} terms", int(m.maxTerms))
		}
	}
	return m.blocksIfLogFull(s, x)
}

// elect is OzoneManager.transferLeadership, or an election. The OM leads a new term and appends its
// startup entry. Every OM that it reaches takes the term.
func (m *model) elect(s *state, at engine.At, _ *engine.Recorder) {
	s.ring.Elect(at[0], s.reachableFrom(at[0]))
}

// blocksStepDown requires a leader that reaches an OM of a higher term.
func (m *model) blocksStepDown(s *state, at engine.At) engine.Reason {
	if why := s.blocksUnlessUp(at[0]); !why.Well() {
		return why
	}
	return s.ring.BlocksStepDown(at[0], s.reachableFrom(at[0]))
}

// stepDown makes a leader a follower, because RaftServerImpl.appendEntriesAsync has answered its
// heartbeat with a higher term.
func (m *model) stepDown(s *state, at engine.At, _ *engine.Recorder) {
	s.ring.StepDown(at[0], s.reachableFrom(at[0]))
}
