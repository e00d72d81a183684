package hdds16804

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// The times of SCM's ReplicationManager, in minutes, at their defaults.
const (
	managerStartDelay     = 5  // hdds.scm.wait.time.after.safemode.exit, after the leader is ready
	managerInterval       = 5  // hdds.scm.replication.thread.interval
	eventTimeout          = 12 // hdds.scm.replication.event.timeout
	datanodeTimeoutOffset = 6  // hdds.scm.replication.event.timeout.datanode.offset
)

// scmActions returns the sending of commands, and the election.
func (m *model) scmActions() []action {
	sendAction := func(kinds []engine.Arg, isFair bool) action {
		return action{
			Name:      "send",
			Key:       "s",
			Group:     engine.GroupSCM,
			Component: "scm",
			Fair:      isFair,
			Each:      argProduct(nodeArgs, containerArgs(), kinds),
			Ozone:     "SCMNodeManager.addDatanodeCommand",
			Absent:    m.absent(upToKind, ""),
			Unless:    m.blocksSend,
			Do:        m.send,
		}
	}
	return []action{
		sendAction(reconcileArgs, false),      // an administrator need never ask
		sendAction(managerArgs, m.timePasses), // the ReplicationManager must send in the end
		{Name: "failover", Key: "fo", Group: engine.GroupSCM, Sign: engine.Election, Component: "scm", Each: engine.Each(termArgs[1:]),
			Ozone: "SCMStateMachine.notifyLeaderChanged", Absent: func(at engine.At) string { return m.whyNoTerm(at[0]) },
			Unless: blocksFailover, Do: failover},
	}
}

// environmentActions returns the clock, and a deposed leader that still sends. Each needs a setting.
func (m *model) environmentActions() []action {
	return []action{
		{Name: "tick", Key: "tk", Group: engine.GroupEnvironment, Fair: true, Each: engine.Each(clockArgs),
			Absent: kit.AbsentIf(kit.Needs(m.setup, "time", "on")), Unless: m.blocksAdvanceClock, Do: m.advanceClock},
		{Name: "send-old", Key: "so", Group: engine.GroupEnvironment, Component: "scm", Each: argProduct(nodeArgs, containerArgs(), kindArgs),
			Absent: m.absent(upToKind, kit.Needs(m.setup, "stale-leader", "on")), Unless: m.blocksSendFromOldLeader, Do: m.sendFromOldLeader},
	}
}

// commandOf returns the command that an event sends, with the given term.
func commandOf(at engine.At, term int8) datanode.Command {
	return datanode.Command{Container: at[1], Kind: datanode.Kind(at[2]), Term: term}
}

// blocksSend lets the leader send a command (SCMNodeManager.addDatanodeCommand). An administrator may
// ask for a reconciliation at any time. If time passes, the ReplicationManager has its own conditions.
func (m *model) blocksSend(s *state, at engine.At) engine.Reason {
	if s.commandsLeft == 0 {
		return engine.Because("SCM has sent all {0|command|commands} of this run", m.commandCount)
	}
	if kind := datanode.Kind(at[2]); m.timePasses && kind.FromManager() {
		return s.blocksReplicationManager(numberOf(at[0]), at[1], kind)
	}
	return engine.Reason{}
}

// blocksReplicationManager lets the ReplicationManager send a command once it runs, unless the work
// is done or its own last command is pending. It repeats that in its first pass after the timeout.
func (s *state) blocksReplicationManager(node, container int8, work datanode.Kind) engine.Reason {
	switch {
	case s.now < s.firstManagerPassMinute():
		return engine.Because("the new leader's ReplicationManager starts in minute {0}", int(s.firstManagerPassMinute()))
	case s.isRepaired(&request{node: node, container: container, work: work}):
		return engine.Because("the work is done already")
	}
	last := s.requests.find(node, container, work, s.term)
	if last == nil || last.pendingUntil == 0 {
		return engine.Reason{}
	}
	switch {
	case s.now < last.pendingUntil:
		return engine.Because("SCM's last command is pending until minute {0}", int(last.pendingUntil))
	case s.now < s.nextManagerPassMinute(last.pendingUntil):
		return engine.Because("SCM looks again in minute {0}", int(s.nextManagerPassMinute(last.pendingUntil)))
	}
	return engine.Reason{}
}

// send sends a command with the leader's term. Only commands of the ReplicationManager have a deadline, and only in
// setups in which time passes.
func (m *model) send(s *state, at engine.At, r *engine.Recorder) {
	c := commandOf(at, s.term)
	var pendingUntil int16
	if m.timePasses && c.Kind.FromManager() {
		pendingUntil = s.now + eventTimeout
		c.Deadline = pendingUntil - datanodeTimeoutOffset
	}
	m.transmitCommand(s, at[0], c, pendingUntil, r)
}

// transmitCommand puts a command on its way to a datanode, or at once into its command queue. Its
// arrival raises the datanode's term, before the supervisor sees the command.
func (m *model) transmitCommand(s *state, i int8, c datanode.Command, pendingUntil int16, r *engine.Recorder) {
	s.commandsLeft--
	s.requests.add(numberOf(i), &c, pendingUntil)
	if m.delaysDelivery {
		s.nodes[i].Send(c)
	} else {
		s.nodes[i].AddCommand(c)
	}
	logSent(i, c, r)
}

// blocksFailover lets SCM elect a leader for the next term at any time
// (SCMStateMachine.notifyLeaderChanged).
func blocksFailover(s *state, at engine.At) engine.Reason {
	if newTerm := at[0]; newTerm != s.term+1 {
		return engine.Because("SCM is in term {0} now", int(s.term))
	}
	return engine.Reason{}
}

// failover tells no datanode. The new leader does not know what the old one has sent.
func failover(s *state, _ engine.At, _ *engine.Recorder) {
	s.term++
	s.leaderReadyAt = s.now
	s.requests.clearPendingOps()
}

// blocksSendFromOldLeader lets the leader of the previous term send a command.
func (m *model) blocksSendFromOldLeader(s *state, _ engine.At) engine.Reason {
	switch {
	case s.term == 1:
		return engine.Because("there is no old leader yet")
	case s.commandsLeft == 0:
		return engine.Because("SCM has sent all {0|command|commands} of this run", m.commandCount)
	}
	return engine.Reason{}
}

func (m *model) sendFromOldLeader(s *state, at engine.At, r *engine.Recorder) {
	m.transmitCommand(s, at[0], commandOf(at, s.term-1), 0, r)
}

// blocksAdvanceClock lets time pass if something falls due later.
func (m *model) blocksAdvanceClock(s *state, _ engine.At) engine.Reason {
	switch {
	case m.nextDueMinute(s) > 0:
		return engine.Reason{}
	case !m.hasReplicationManager():
		return engine.Because("nothing has a deadline here")
	}
	return engine.Because("nothing waits for a later time")
}

// advanceClock moves the clock to what falls due next.
func (m *model) advanceClock(s *state, _ engine.At, _ *engine.Recorder) { s.now = m.nextDueMinute(s) }

// nextDueMinute returns the next minute that changes what can happen, or 0. In it a deadline
// passes, a pending operation expires, or the ReplicationManager starts or may send again.
func (m *model) nextDueMinute(s *state) int16 {
	var next int16
	consider := func(minute int16) {
		if minute > s.now && (next == 0 || minute < next) {
			next = minute
		}
	}
	for i := range m.nodeCount {
		consider(s.nodes[i].NextDeadline(s.now))
	}
	if s.commandsLeft == 0 || !m.hasReplicationManager() {
		return next
	}
	consider(s.firstManagerPassMinute())
	for i := range s.requests {
		if e := &s.requests[i]; e.pendingUntil != 0 && !s.isRepaired(e) {
			consider(e.pendingUntil)
			consider(s.nextManagerPassMinute(e.pendingUntil))
		}
	}
	return next
}

// firstManagerPassMinute returns the minute of the first pass of the leader's ReplicationManager.
func (s *state) firstManagerPassMinute() int16 { return s.leaderReadyAt + managerStartDelay }

// nextManagerPassMinute returns the minute of the ReplicationManager's first pass at or after the
// given minute.
func (s *state) nextManagerPassMinute(minute int16) int16 {
	behind := max(0, minute-s.firstManagerPassMinute())
	return s.firstManagerPassMinute() + (behind+managerInterval-1)/managerInterval*managerInterval
}

// isRepaired reports whether a task for the work of a request has run to its end, which SCM learns at
// once.
func (s *state) isRepaired(of *request) bool {
	if !s.requests.isWorkDone(of) {
		return false
	}
	for _, c := range s.nodes[of.node-1].In(datanode.Running) {
		if c.Container == of.container && c.Kind.Work() == of.work {
			return false
		}
	}
	return true
}
