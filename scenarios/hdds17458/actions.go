package hdds17458

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

type action = engine.Action[state]

// actions returns all actions, in the order in which events are listed. Most are a guard and an
// effect of one OM, which stand together in package om.
func (m *model) actions() []action {
	return slices.Concat(m.applyActions(), m.flushActions(), m.pauseActions(), m.snapshotReaderActions(), m.crashActions(), m.leaderActions())
}

// applyActions returns what the apply thread does. DeleteBucket decides in bucketContainsSnapshot,
// in version.go of package om, which has both the bug and the patch. Without the patch, a delete marker or
// an unflushed row counts as a snapshot. With the patch, a marker makes apply wait for two flushes,
// and resume then looks into RocksDB.
func (m *model) applyActions() []action {
	return []action{
		m.forEachOM(action{Name: "apply", Key: "a", Group: engine.GroupApply, Fair: true,
			Ozone:  "OzoneManagerStateMachine.applyTransaction",
			Unless: m.blocksApply, Do: m.apply}),
		m.newSingleOMAction(action{Name: "resume", Key: "r", Group: engine.GroupApply, Fair: true,
			Ozone: "OMBucketDeleteRequest.bucketContainsSnapshot"},
			(*om.OM).BlocksResume, (*om.OM).Resume),
	}
}

// blocksApply returns why OM at[0] cannot apply its next entry. Besides the OM's own reasons, the
// leader may not have submitted that entry yet.
func (m *model) blocksApply(s *state, at engine.At) engine.Reason {
	o := &s.oms[at[0]]
	if o.Process == om.Up && !o.Waiting && o.Applied == s.lastSubmitted && m.isPurgeWithheld(s) {
		return engine.Because("om{0} must flush entry {1} before the purge can enter the log", int(s.leader)+1, int(m.gate.deleteSnapshot))
	}
	return o.BlocksApply(&m.rules[at[0]], s.lastSubmitted)
}

func (m *model) apply(s *state, at engine.At, r *engine.Recorder) {
	s.oms[at[0]].Apply(&m.rules[at[0]], r)
	m.submitPurgeIfFlushed(s)
}

// submitPurgeIfFlushed is SnapshotDeletingService. It puts SnapshotPurge and what follows it into
// the log once the leader has flushed the DeleteSnapshot.
func (m *model) submitPurgeIfFlushed(s *state) {
	if m.isPurgeWithheld(s) && s.oms[s.leader].Flushed >= m.gate.deleteSnapshot {
		s.lastSubmitted = int8(len(m.log))
	}
}

// flushActions returns what the double buffer and the cache eviction do. Each OM does that when it
// likes, and none of it is in the log.
func (m *model) flushActions() []action {
	return []action{
		m.newSingleOMAction(action{Name: "swap", Key: "s", Group: engine.GroupFlush, Fair: true,
			Ozone: "OzoneManagerDoubleBuffer.swapCurrentAndReadyBuffer"},
			(*om.OM).BlocksSwap, withoutRecorder((*om.OM).Swap)),
		m.newSingleOMAction(action{Name: "flush", Key: "f", Group: engine.GroupFlush, Fair: true,
			Ozone: "OzoneManagerDoubleBuffer.flushBatch"},
			(*om.OM).BlocksFlush, (*om.OM).Flush),
		m.newSingleOMAction(action{Name: "evict", Key: "e", Group: engine.GroupFlush, Fair: true,
			Ozone: "PartialTableCache.evictCache"},
			(*om.OM).BlocksEvict, (*om.OM).Evict),
		m.newSingleOMAction(action{Name: "idle", Key: "i", Group: engine.GroupFlush, Fair: true,
			Ozone: "OzoneManagerDoubleBuffer.flushTransactions"},
			(*om.OM).BlocksIdle, withoutRecorder((*om.OM).Idle)),
	}
}

// pauseActions returns the test hook of the report's reproduction. Nobody has to end a pause.
func (m *model) pauseActions() []action {
	return []action{
		m.newSingleOMAction(action{Name: "pause", Key: "p", Group: engine.GroupEnvironment, Sign: engine.Fault,
			Ozone: "OzoneManagerDoubleBuffer.pause", Absent: m.absentIfOff("pause")},
			(*om.OM).BlocksPause, withoutRecorder((*om.OM).Pause)),
		m.newSingleOMAction(action{Name: "unpause", Key: "u", Group: engine.GroupEnvironment,
			Ozone: "OzoneManagerDoubleBuffer.unpause", Absent: m.absentIfOff("pause")},
			(*om.OM).BlocksUnpause, withoutRecorder((*om.OM).Unpause)),
	}
}

// snapshotReaderActions returns the actions that open and close a reader of the snapshot. An open reader holds
// up the flush of the purge.
func (m *model) snapshotReaderActions() []action {
	const snapshot = 0 // s1, the one that is purged
	return []action{
		m.newSingleOMAction(action{Name: "open-reader", Key: "or", Group: engine.GroupEnvironment,
			Ozone: "OmSnapshotManager.getActiveSnapshot", Absent: m.absentIfOff("reader")},
			func(o *om.OM, r *om.Rules) engine.Reason { return o.BlocksOpen(r, snapshot) },
			withoutRecorder(func(o *om.OM) { o.Open(snapshot) })),
		m.newSingleOMAction(action{Name: "close-reader", Key: "cr", Group: engine.GroupEnvironment, Fair: true,
			Ozone: "ReferenceCounted.decrementRefCount", Absent: m.absentIfOff("reader")},
			(*om.OM).BlocksClose, withoutRecorder((*om.OM).Close)),
	}
}

func (m *model) crashActions() []action {
	return []action{
		m.newSingleOMAction(action{Name: "crash", Key: "cx", Group: engine.GroupEnvironment, Sign: engine.Fault, Absent: m.absentIfOff("crash")},
			(*om.OM).BlocksCrash, withoutRecorder((*om.OM).Crash)),
		m.newSingleOMAction(action{Name: "restart", Key: "rs", Group: engine.GroupEnvironment, Absent: m.absentIfOff("crash")},
			(*om.OM).BlocksRestart, withoutRecorder((*om.OM).Restart)),
	}
}

// leaderActions returns the events that show a divergence to a client, and the one that repairs it.
func (m *model) leaderActions() []action {
	return []action{
		m.forEachOM(action{Name: "elect", Key: "el", Group: engine.GroupEnvironment, Sign: engine.Election,
			Ozone: "OzoneManagerStateMachine.notifyLeaderChanged", Absent: m.absentIfOff("leader-change"),
			Unless: m.blocksElect, Do: m.elect}),
		m.forEachOM(action{Name: "read", Key: "rd", Group: engine.GroupEnvironment,
			Ozone: "OzoneManager.getBucketInfo", Absent: m.absentIfOff("leader-change"),
			Unless: m.blocksRead, Do: m.readBucket}),
		{Name: "install", Key: "in", Group: engine.GroupEnvironment, Each: engine.Pairs(omArgs),
			Ozone: "OzoneManager.installCheckpoint", Absent: m.absentIfNoOM(m.absentIfOff("install")),
			Unless: m.blocksInstall, Do: m.installCheckpoint},
	}
}

// blocksElect lets any running follower become the leader, since all OMs have the same log.
func (m *model) blocksElect(s *state, at engine.At) engine.Reason {
	if s.leader == at[0] {
		return engine.Because("om{0} is the leader", int(at[0])+1)
	}
	return m.blocksUnlessUp(s, at[0])
}

func (m *model) elect(s *state, at engine.At, _ *engine.Recorder) {
	s.leader = at[0]
	m.submitPurgeIfFlushed(s)
}

// blocksRead lets only a running leader answer a client.
func (m *model) blocksRead(s *state, at engine.At) engine.Reason {
	if s.leader != at[0] {
		return engine.Because("om{0} is not the leader. Clients ask om{1}", int(at[0])+1, int(s.leader)+1)
	}
	return m.blocksUnlessUp(s, at[0])
}

// readBucket tells a client whether OM at[0] has bucket b (getBucketInfo).
func (m *model) readBucket(s *state, at engine.At, r *engine.Recorder) {
	s.reads[at[0]] = bucketNotFound
	if s.oms[at[0]].HasBucket(om.BucketB) {
		s.reads[at[0]] = bucketFound
	}
	recordRead(r, at[0], s.reads[at[0]])
}

func (m *model) blocksInstall(s *state, at engine.At) engine.Reason {
	from, to := at[0], at[1]
	return s.oms[to].BlocksInstall(&m.rules[to], &s.oms[from], &m.rules[from])
}

// installCheckpoint replaces the RocksDB of OM at[1] with the RocksDB of OM at[0].
func (m *model) installCheckpoint(s *state, at engine.At, r *engine.Recorder) {
	from := s.oms[at[0]]
	s.oms[at[1]].Install(&from)
	recordCheckpoint(r, at[0], at[1])
	m.submitPurgeIfFlushed(s)
}

// blocksUnlessUp refuses an event of OM k unless the OM is running. It reuses the guard of a crash, which has
// the same condition.
func (m *model) blocksUnlessUp(s *state, k int8) engine.Reason {
	return s.oms[k].BlocksCrash(&m.rules[k])
}

// newSingleOMAction completes the action a with a guard and an effect that concern only one OM.
// After the effect, the leader submits the purge if it now may.
func (m *model) newSingleOMAction(
	a action,
	blocks func(*om.OM, *om.Rules) engine.Reason,
	do func(*om.OM, *om.Rules, *engine.Recorder),
) action {
	a.Unless = func(s *state, at engine.At) engine.Reason { return blocks(&s.oms[at[0]], &m.rules[at[0]]) }
	a.Do = func(s *state, at engine.At, r *engine.Recorder) {
		do(&s.oms[at[0]], &m.rules[at[0]], r)
		m.submitPurgeIfFlushed(s)
	}
	return m.forEachOM(a)
}

// forEachOM gives the action a one event for each OM of the setup.
func (m *model) forEachOM(a action) action {
	a.Each = engine.Each(omArgs)
	a.Absent = m.absentIfNoOM(a.Absent)
	return a
}

// absentIfNoOM returns an Action.Absent function that rejects events of OMs that the setup lacks.
// For other events it calls the function next, which may be nil.
func (m *model) absentIfNoOM(next func(engine.At) string) func(engine.At) string {
	return func(at engine.At) string {
		for _, i := range at {
			if int(i) >= m.omCount {
				return fmt.Sprintf("this run has only %d OMs", m.omCount)
			}
		}
		if next != nil {
			return next(at)
		}
		return ""
	}
}

// absentIfOff returns an Action.Absent function under which an action has no events in a setup in
// which the named setting is off.
func (m *model) absentIfOff(setting string) func(engine.At) string {
	return func(engine.At) string { return kit.NotOff(m.setup, setting) }
}

// withoutRecorder adapts an effect that needs no rules and records nothing.
func withoutRecorder(do func(*om.OM)) func(*om.OM, *om.Rules, *engine.Recorder) {
	return func(o *om.OM, _ *om.Rules, _ *engine.Recorder) { do(o) }
}
