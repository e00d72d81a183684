package etcd13766

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

type action = engine.Action[state]

// actions returns all actions, in the order in which events are listed. Each has one event for each
// member. The bug takes a commit between beginApply and writeKey, and then a crash, a restart and
// skipEntry.
func (m *model) actions(setup engine.Setup) []action {
	absentWithoutCrashes := kit.AbsentIf(kit.Only(m.maxCrashes == 0, "this setup has no crashes"))
	return kit.OnReplicas(members, m.memberCount, []action{
		{Name: "begin", Key: "t", Group: engine.GroupApply, Fair: true,
			Function: "EtcdServer.applyEntryNormal", Unless: m.blocksBeginApply, Do: m.beginApply},
		{Name: "skip", Key: "s", Group: engine.GroupApply, Fair: true,
			Function: "EtcdServer.applyEntryNormal", Unless: m.blocksSkipEntry, Do: skipEntry},
		{Name: "write", Key: "w", Group: engine.GroupApply, Fair: true,
			Function: "store.Write → storeTxnWrite.End", Unless: blocksWriteKey, Do: m.writeKey},
		{Name: "raise", Key: "k", Group: engine.GroupApply, Fair: true,
			Unless: blocksRaiseConsistentIndex, Do: raiseConsistentIndex},
		{Name: "commit", Key: "c", Group: engine.GroupFlush, Fair: true,
			Function: "backend.run → batchTxBuffered.commit → backendHooks.OnPreCommitUnsafe", Unless: blocksCommitBackend, Do: commitBackend},
		{Name: "defragment", Key: "d", Group: engine.GroupEnvironment, Absent: kit.AbsentIf(kit.NotOff(setup, "defrag")),
			Function: "backend.defrag", Unless: blocksCommitBackend, Do: m.defragment},
		{Name: "crash", Key: "x", Group: engine.GroupEnvironment, Sign: engine.Fault, Absent: absentWithoutCrashes,
			Unless: m.blocksCrash, Do: crash},
		{Name: "restart", Key: "r", Group: engine.GroupEnvironment, Fair: true, Absent: absentWithoutCrashes,
			Function: "NewServer → ReadConsistentIndex", Unless: blocksRestart, Do: restart},
	})
}

// blocksNextEntry returns why the apply loop of a member cannot take its next entry.
func (m *model) blocksNextEntry(r *member) engine.Reason {
	switch {
	case r.isDown:
		return engine.Because("it is down")
	case r.phase != idle:
		return engine.Because("it is still applying entry {0}", int(r.nextEntry()))
	case int(r.nextEntry()) > m.entryCount:
		return engine.Because("it is at the end of its WAL")
	}
	return engine.Reason{}
}

// blocksBeginApply lets a member apply only an entry above its consistent index.
func (m *model) blocksBeginApply(s *state, at engine.At) engine.Reason {
	r := &s.members[at[0]]
	if why := m.blocksNextEntry(r); !why.Well() {
		return why
	}
	if r.nextEntry() <= r.memory.consistentIndex {
		return engine.Because("its consistent index is {0}, so it skips entry {1}", int(r.memory.consistentIndex), int(r.nextEntry()))
	}
	return engine.Reason{}
}

// beginApply is EtcdServer.applyEntryNormal, up to where it needs the backend lock.
func (m *model) beginApply(s *state, at engine.At, rec *engine.Recorder) {
	r := &s.members[at[0]]
	was := *r
	r.phase = begun
	if m.versions[at[0]].raisesIndex == beforeLock { // the bug: a commit can come before the write
		r.memory.consistentIndex = r.nextEntry()
	}
	recordApply(at[0], &was, r, rec)
}

// blocksSkipEntry lets a member skip only an entry that its consistent index covers.
func (m *model) blocksSkipEntry(s *state, at engine.At) engine.Reason {
	r := &s.members[at[0]]
	if why := m.blocksNextEntry(r); !why.Well() {
		return why
	}
	if r.nextEntry() > r.memory.consistentIndex {
		return engine.Because("its consistent index is {0}, so it must apply entry {1}", int(r.memory.consistentIndex), int(r.nextEntry()))
	}
	return engine.Reason{}
}

// skipEntry is EtcdServer.applyEntryNormal for an entry that the backend claims to contain.
func skipEntry(s *state, at engine.At, _ *engine.Recorder) { s.members[at[0]].finishEntry() }

func blocksWriteKey(s *state, at engine.At) engine.Reason {
	return kit.Require(s.members[at[0]].phase == begun, "no entry waits for the backend lock")
}

// writeKey runs from the lock in store.Write to the unlock in storeTxnWrite.End. It is one event,
// because a commit needs the same lock.
func (m *model) writeKey(s *state, at engine.At, rec *engine.Recorder) {
	r := &s.members[at[0]]
	was := *r
	r.memory.writes[r.nextEntry()-1]++
	switch m.versions[at[0]].raisesIndex {
	case beforeLock:
		r.finishEntry()
	case underLock: // the fix: LockInsideApply
		r.memory.consistentIndex = r.nextEntry()
		r.finishEntry()
	case afterUnlock:
		r.phase = written
	}
	recordApply(at[0], &was, r, rec)
}

func blocksRaiseConsistentIndex(s *state, at engine.At) engine.Reason {
	return kit.Require(s.members[at[0]].phase == written, "no write waits for the consistent index")
}

// raiseConsistentIndex sets the consistent index after the unlock. Only the version index-last
// does that.
func raiseConsistentIndex(s *state, at engine.At, _ *engine.Recorder) {
	r := &s.members[at[0]]
	r.memory.consistentIndex = r.nextEntry()
	r.finishEntry()
}

func (m *member) finishEntry() {
	m.appliedIndex = m.nextEntry()
	m.phase = idle
}

// blocksCommitBackend allows a commit only for a batch with a write. A new index alone causes none,
// which is why the bug needs an earlier write in this model.
func blocksCommitBackend(s *state, at engine.At) engine.Reason {
	r := &s.members[at[0]]
	return kit.Require(!r.isDown && r.memory.writes != r.disk.writes, "it has no uncommitted write")
}

// commitBackend is the periodic commit of backend.run. It stores the batch, to which the hook
// OnPreCommitUnsafe adds the consistent index as it is in memory.
func commitBackend(s *state, at engine.At, rec *engine.Recorder) {
	r := &s.members[at[0]]
	r.disk = r.memory
	recordOvertakenApply(at[0], r, rec)
}

// defragment is the commit with which backend.defrag begins. Before 3.5.6 it does not call the hook.
func (m *model) defragment(s *state, at engine.At, _ *engine.Recorder) {
	r := &s.members[at[0]]
	r.disk.writes = r.memory.writes
	if m.versions[at[0]].defragStoresIndex { // the fix of 3.5.6
		r.disk.consistentIndex = r.memory.consistentIndex
	}
}

func (m *model) blocksCrash(s *state, at engine.At) engine.Reason {
	if s.members[at[0]].isDown {
		return engine.Because("it is down")
	}
	return kit.Require(int(s.crashCount) < m.maxCrashes, "this setup allows no more crashes")
}

// crash loses all but the disk.
func crash(s *state, at engine.At, _ *engine.Recorder) {
	s.members[at[0]] = member{isDown: true, disk: s.members[at[0]].disk}
	s.crashCount++
}

func blocksRestart(s *state, at engine.At) engine.Reason {
	return kit.Require(s.members[at[0]].isDown, "it is running")
}

// restart is NewServer, which trusts the consistent index on disk. The member then goes through its
// WAL from the first entry.
func restart(s *state, at engine.At, _ *engine.Recorder) {
	r := &s.members[at[0]]
	r.isDown = false
	r.memory = r.disk
}
