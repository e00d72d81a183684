package hdds17579

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

// Each property is a function that is named after what it requires. It returns what is wrong in a state, or the
// zero Reason if the property holds. Constants that begin with "highlight" only name cells.
//
// Some properties are about the moment of an event. The effect then calls a function of this file, which
// stands below the property and notes the result in the state.

// properties returns the model's properties. A read mode or a service that the setup does not use has none.
func (m *model) properties() []engine.Property[state] {
	var all []engine.Property[state]
	for mode, isUsed := range m.readModes {
		if isUsed {
			all = append(all, engine.Always("fresh-"+modeNames[mode], freshTitles[mode], m.leaderReadIsFresh(om.Mode(mode))))
		}
	}
	if m.readOptions.Linearizable && (m.readModes[om.NoHint] || m.readModes[om.AllowFollower]) {
		all = append(all, engine.Always("fresh-follower", "A read from a follower sees every acknowledged write", m.followerReadIsFresh))
	}
	flushed := engine.Always("ready-means-flushed", "A ready leader has flushed all writes of earlier terms", m.readyMeansFlushed)
	flushed.Unpromised = !m.isAnyOMPatched()
	applied := engine.Always("ready-means-applied", "A ready leader has applied all writes of earlier terms", m.readyMeansApplied)
	all = append(all, applied, flushed)
	if m.service != noService {
		all = append(all,
			engine.Always("service-gate", "A background service starts with all writes of earlier terms", serviceStartsCaughtUp),
			engine.Always("service-run", "A background service never acts on stale state", serviceUsesFreshState))
	}
	all = append(all,
		engine.Always("write-admission", "A new write sees all writes of earlier terms", writeSeesEarlierTerms),
		engine.Always("idle-leader-ready", "A leader that has flushed everything is ready", m.idleLeaderIsReady),
		engine.AlwaysEventually("becomes-ready", "A leader becomes ready, unless an OM is down, cut off or held up", m.leaderBecomesReady))
	if m.hasReads() {
		all = append(all,
			engine.AlwaysEventually("read-answered", "A read gets an answer, unless there is no leader or an OM is down, cut off or held up", m.readGetsAnswer),
			engine.Reachable("fresh-answer", "A read can find an acknowledged write", m.readCanFindWrite))
	}
	return append(all, engine.Reachable("second-leader-ready", "A second leader can become ready", m.secondLeaderCanBeReady))
}

var freshTitles = [om.Modes]string{
	"A read without a hint from a leader sees every acknowledged write",
	"A default read sees every acknowledged write",
	"A leader-only read sees every acknowledged write",
	"An allow-follower read from a leader sees every acknowledged write",
	"A local-lease read from a leader sees every acknowledged write",
}

// readyMeansApplied is the main invariant: an OM that reports LEADER_AND_READY has executed every
// write of earlier terms. Reads, writes and services rely on it. No leader is exempt.
func (m *model) readyMeansApplied(s *state) engine.Reason {
	for x := range int8(oms) {
		if m.reportsReady(s, x) && !s.hasAppliedEarlierTerms(x) {
			return engine.Because("{0:om} reports that it is ready, but has not applied {1|write|writes} of earlier terms"+highlightStatusAndExecuted,
				int(x), s.earlierWritesAfter(x, s.oms[x].Executed))
		}
	}
	return engine.Reason{}
}

// readyMeansFlushed requires that such an OM has also flushed those writes. The property is optional
// without the patch, so there a violation is no defect.
func (m *model) readyMeansFlushed(s *state) engine.Reason {
	for x := range int8(oms) {
		if o, n := s.omAndLog(x); m.reportsReady(s, x) && o.Flushed < lastEarlierWrite(n) {
			return engine.Because("{0:om} reports that it is ready, but has not flushed {1|write|writes} of earlier terms"+highlightStatusAndFlushed,
				int(x), s.earlierWritesAfter(x, o.Flushed))
		}
	}
	return engine.Reason{}
}

func (m *model) reportsReady(s *state, x int8) bool {
	return m.applying.Has(x) && m.leaderStatus(s, x) == om.LeaderReady
}

func (m *model) isAnyOMPatched() bool {
	return slices.ContainsFunc(m.versions[:], func(v om.Readiness) bool { return v.NeedsTerm })
}

// leaderReadIsFresh returns the property for reads of one mode that arrive at a leader: the answer has
// every write that was acknowledged before the read arrived. There are two exemptions:
//
//   - an answer that a follower or a deposed leader gives at once (indexOwedOnArrival)
//   - a key whose bucket is locked (indexOwedAfterAnswer)
func (m *model) leaderReadIsFresh(mode om.Mode) func(*state) engine.Reason {
	return func(s *state) engine.Reason {
		if r := &s.client.read; r.isStale() && r.arrivedAtLeader && r.mode == mode {
			return m.staleReadFinding(s)
		}
		return engine.Reason{}
	}
}

// followerReadIsFresh requires that a read which arrives at a follower finds every write that was acknowledged
// before it arrived. Only reads through Ratis count, because a follower's local answer is exempt.
func (m *model) followerReadIsFresh(s *state) engine.Reason {
	if r := &s.client.read; r.isStale() && !r.arrivedAtLeader {
		return m.staleReadFinding(s)
	}
	return engine.Reason{}
}

// isStale reports whether the client has its answer, and is still owed a write.
func (r *read) isStale() bool { return r.phase == answered && r.owedThrough != nothingOwed }

const nothingOwed = 0

// indexOwedOnArrival returns the index up to which a read that arrives at OM x now must find every
// acknowledged write.
//
// Exempt is an answer from the local state of an OM that does not lead the highest term. A follower
// gives one only under the local lease, which allows it to lag. A deposed leader cannot know of newer
// writes, which is not this bug. A read through Ratis is never exempt.
func (s *state) indexOwedOnArrival(x int8, way om.Way) int8 {
	highestTerm := max(s.ring[om1].Term, s.ring[om2].Term, s.ring[om3].Term)
	leadsHighestTerm := s.ring[x].Role == raft.Leader && s.ring[x].Term == highestTerm
	if way == om.Local && !leadsHighestTerm {
		return nothingOwed
	}
	return s.client.acked.last()
}

// indexOwedAfterAnswer returns nothingOwed if an answer has all writes up to the index owed, and else owed.
//
// Exempt are the keys of a locked bucket. Their lookup blocks, so the client gets no wrong answer.
func (m *model) indexOwedAfterAnswer(s *state, answer *read, owed int8) int8 {
	hasAll := answer.foundThrough >= owed
	if hasAll || answer.lockedBuckets != 0 && m.answeredWrites(s, answer, answer.foundThrough, owed) == 0 {
		return nothingOwed
	}
	return owed
}

// answeredWrites returns the acknowledged writes at the indexes in (after, through] for whose keys a
// read has an answer, right or wrong.
func (m *model) answeredWrites(s *state, r *read, after, through int8) (writes writeSet) {
	for i := after + 1; i <= through; i++ {
		if w := m.writeAt(&s.ring[r.om], i); w > 0 && s.client.acked.has(i) && !r.isBlocked(w) {
			writes.add(w)
		}
	}
	return writes
}

// writeSeesEarlierTerms requires that a leader runs preExecute only after it has executed every write
// of earlier terms. It also fails if the new write does not depend on them.
func writeSeesEarlierTerms(s *state) engine.Reason {
	switch c := &s.client; {
	case c.admittedWithout == 0:
		return engine.Reason{}
	case c.bucketNotFound > 0:
		return engine.Because("The new leader returns BUCKET_NOT_FOUND for a bucket whose creation was acknowledged" + highlightSecondWrite)
	case c.builtForOldLayout:
		return engine.Because("The new leader built a key for the layout of the old bucket, which no longer exists" + highlightLayout)
	}
	return engine.Because("The new leader accepted a write before it had applied those of earlier terms" + highlightSecondWrite)
}

// noteEarlyAdmission notes the first time that a leader x admits a write too early.
func (s *state) noteEarlyAdmission(x int8) {
	if o, n := s.omAndLog(x); !s.hasAppliedEarlierTerms(x) && s.client.admittedWithout == 0 {
		s.client.admittedWithout = firstWriteAfter(n, o.Executed)
	}
}

// serviceStartsCaughtUp requires that a background service starts only on a leader that has executed
// every write of earlier terms.
func serviceStartsCaughtUp(s *state) engine.Reason {
	if r := &s.service; r.startedTooEarly {
		return engine.Because("A background service started on {0:om} before it had applied the writes of earlier terms"+highlightService, int(r.om.number()))
	}
	return engine.Reason{}
}

func (s *state) noteServiceStart(x int8) { s.service.startedTooEarly = !s.hasAppliedEarlierTerms(x) }

// serviceUsesFreshState requires that a run which submits its request in a later term has seen every
// write before that term. A run that stays in one term is left to serviceStartsCaughtUp.
func serviceUsesFreshState(s *state) engine.Reason {
	if r := &s.service; r.submittedStale {
		return engine.Because("A background service on {0:om} has submitted a request that is based on stale state"+highlightService, int(r.om.number()))
	}
	return engine.Reason{}
}

func (s *state) noteServiceRequest(x int8) {
	r := &s.service
	n := &s.ring[x]
	if r.term < n.Term && r.sawThrough < lastEarlierWrite(n) {
		r.submittedStale = true
	}
}

// idleLeaderIsReady requires that a leader reports ready once it has reached its startup entry and flushed
// everything. It catches a fix that makes a leader wait for too long.
func (m *model) idleLeaderIsReady(s *state) engine.Reason {
	for x := range int8(oms) {
		if m.isIdleNotReady(s, x) {
			return engine.Because("{0:om} has flushed everything, but still reports that it is not ready"+highlightStatusAndLastApplied, int(x))
		}
	}
	return engine.Reason{}
}

// isIdleNotReady reports whether a leader has reached its startup entry and flushed everything, and is not ready.
func (m *model) isIdleNotReady(s *state, x int8) bool {
	o, n := s.omAndLog(x)
	return n.Role == raft.Leader && o.Handed >= n.StartIndex() && n.Between(o.Flushed, o.Handed) == 0 && m.leaderStatus(s, x) != om.LeaderReady
}

// leaderBecomesReady requires that the leader of the highest term reports ready sooner or later. Exempt
// are states with a fault, and those without a leader, since no election happens by itself.
func (m *model) leaderBecomesReady(s *state) engine.Reason {
	l := s.leader()
	if l < 0 || s.hasFault() || m.leaderStatus(s, l) == om.LeaderReady {
		return engine.Reason{}
	}
	return engine.Because("{0:om} is the leader, but not ready ~ {0:om} never becomes ready"+highlightStatus, int(l))
}

// readGetsAnswer requires that a client which waits or retries gets an answer sooner or later. It has
// the exemptions of leaderBecomesReady.
func (m *model) readGetsAnswer(s *state) engine.Reason {
	r := &s.client.read
	if r.phase == noRead || r.phase == answered || s.hasFault() || s.leader() < 0 {
		return engine.Reason{}
	}
	return engine.Because("The client has no answer from {0:om} ~ The client never gets an answer from {0:om}"+highlightRead, int(r.om))
}

// hasFault reports whether some OM is partitioned or down, has paused flushing, or has a locked bucket.
func (s *state) hasFault() bool {
	if s.partitioned != 0 {
		return true
	}
	for i := range s.oms {
		if o := &s.oms[i]; o.down || o.flushPaused || o.lockedBuckets != 0 {
			return true
		}
	}
	return false
}

// readCanFindWrite must hold in some state, so that a fix cannot pass by refusing all reads.
func (m *model) readCanFindWrite(s *state) engine.Reason {
	if r := &s.client.read; r.phase == answered && !r.isStale() {
		for i := r.foundThrough; i >= firstWriteIndex; i-- {
			if s.client.acked.has(i) && (r.lockedBuckets == 0 || m.answeredWrites(s, r, i-1, i) != 0) {
				return engine.Reason{}
			}
		}
	}
	return engine.Because("no read has found an acknowledged write yet")
}

// secondLeaderCanBeReady must hold in some state, so that a fix cannot pass by never being ready.
func (m *model) secondLeaderCanBeReady(s *state) engine.Reason {
	for x := range int8(oms) {
		if s.ring[x].Term > 1 && m.reportsReady(s, x) {
			return engine.Reason{}
		}
	}
	return engine.Because("no later leader is ready yet")
}
