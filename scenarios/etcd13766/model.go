package etcd13766

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// members are all that a setup may have. keys has the key that each entry of the WAL puts.
var (
	members = kit.Replicas("m", 3)
	keys    = []string{"a", "b", "c"}
)

type state struct {
	members [3]member
	crashes int8
}

type member struct {
	isDown       bool
	passed       int8  // the entries that the apply loop has finished or skipped
	phase        phase // of the next one
	memory, disk backend
}

// backend is the database, with or without the batch transaction that is still open.
type backend struct {
	index  int8    // the consistent index
	writes [3]int8 // how often each entry was written; a flag would hide the second time
}

func (b backend) revision() int { return 1 + int(b.writes[0]+b.writes[1]+b.writes[2]) }

type phase int8

const (
	idle    phase = iota
	begun         // the entry waits for the backend lock
	written       // only in index-last: the index has yet to follow
)

// version says when a member raises its consistent index, and whether a defragmentation stores it.
type version struct {
	raisesIndex       moment
	defragStoresIndex bool
}

type moment int8

const (
	beforeLock moment = iota
	underLock
	afterUnlock
)

var versions = map[string]version{
	"v3-5-2":     {beforeLock, false},
	"v3-5-3":     {underLock, false},
	"v3-5-6":     {underLock, true},
	"index-last": {afterUnlock, false},
}

// model has what a setup has chosen.
type model struct {
	members, entries, crashes int
	versions                  [3]version
}

func newModel(u engine.Setup) *model {
	m := &model{members: kit.NumberOf(u, "members"), entries: kit.NumberOf(u, "entries"), crashes: kit.NumberOf(u, "crashes")}
	for i, member := range members {
		m.versions[i] = versions[u.Get(member.Name)]
	}
	return m
}

func machine(u engine.Setup) engine.Machine {
	m := newModel(u)
	differs := m.differs
	if m.members == 1 {
		differs = nil
	}
	return engine.Compile(engine.Model[state]{
		Actions: m.actions(u),
		Properties: []engine.Property[state]{
			engine.Always("no-skip", "No member skips an entry that it has not written", m.skippedWrite),
			engine.Always("no-repeat", "No member writes an entry twice", m.repeatedWrite),
			engine.Always("atomic", "The consistent index on disk matches the data on disk", m.tornCommit),
			engine.Eventually("all-committed", "Each member has every key on disk in the end", m.missingKey),
		},
		Names: engine.Names{"key": keys},
		View:  m.view, Scene: m.scene, Differs: differs,
	})
}

func (m *model) actions(u engine.Setup) []engine.Action[state] {
	noCrashes := kit.Only(m.crashes == 0, "this setup has no crashes")
	all := []engine.Action[state]{
		{Name: "begin", Key: "t", Group: engine.GroupApply, Fair: true, Label: "{0} begins to apply its next entry",
			Function: "EtcdServer.applyEntryNormal", Unless: m.cannotBegin, Do: m.begin, Says: says("begin", "%s begins to apply entry %d")},
		{Name: "skip", Key: "s", Group: engine.GroupApply, Fair: true, Label: "{0} skips its next entry",
			Function: "EtcdServer.applyEntryNormal", Unless: m.cannotSkip, Do: finishEntry, Says: says("skip", "%s skips entry %d")},
		{Name: "write", Key: "w", Group: engine.GroupApply, Fair: true, Label: "{0} writes its entry",
			Function: "store.Write → storeTxnWrite.End", Unless: inPhase(begun, "no entry waits for the backend lock"), Do: m.write,
			Says: says("write", "%s writes entry %d under the backend lock")},
		{Name: "raise", Key: "k", Group: engine.GroupApply, Fair: true, Label: "{0} raises its consistent index",
			Unless: inPhase(written, "no write waits for the consistent index"), Do: raise, Says: says("raise to", "%s raises its consistent index to %d")},
		{Name: "commit", Key: "c", Group: engine.GroupFlush, Fair: true, Label: "{0} commits its batch to disk",
			Function: "backend.run → batchTxBuffered.commit → backendHooks.OnPreCommitUnsafe", Unless: hasNoBatch, Do: commit},
		{Name: "defragment", Key: "d", Group: engine.GroupEnvironment, Label: "{0} defragments its backend",
			Function: "backend.defrag", Unless: hasNoBatch, Do: m.defragment, Absent: kit.AbsentIf(kit.NotOff(u, "defrag"))},
		{Name: "crash", Key: "x", Group: engine.GroupEnvironment, Sign: engine.Fault, Label: "{0} crashes",
			Unless: m.cannotCrash, Do: crash, Absent: kit.AbsentIf(noCrashes)},
		{Name: "restart", Key: "r", Group: engine.GroupEnvironment, Fair: true, Label: "{0} restarts from its disk",
			Function: "NewServer → ReadConsistentIndex", Unless: isRunning, Do: restart, Absent: kit.AbsentIf(noCrashes)},
	}
	return kit.OnReplicas(members, m.members, all)
}

// says words an event from the member's name and the number of its next entry.
func says(verb, format string) func(*state, engine.At) engine.Words {
	return func(s *state, at engine.At) engine.Words {
		entry := s.members[at[0]].passed + 1
		return engine.Words{Sentence: fmt.Sprintf(format, members[at[0]].Name, entry), Brief: fmt.Sprint(verb, " ", entry)}
	}
}

// cannotTake is the guard of the apply loop, which skips exactly the entries that the index covers.
func (m *model) cannotTake(r *member, toSkip bool) engine.Reason {
	switch next := int(r.passed) + 1; {
	case r.isDown:
		return engine.Because("it is down")
	case r.phase != idle:
		return engine.Because("it is still applying entry {0}", next)
	case next > m.entries:
		return engine.Because("it is at the end of its WAL")
	case toSkip && next > int(r.memory.index):
		return engine.Because("its consistent index is {0}, so it must apply entry {1}", int(r.memory.index), next)
	case !toSkip && next <= int(r.memory.index):
		return engine.Because("its consistent index is {0}, so it skips entry {1}", int(r.memory.index), next)
	}
	return engine.Reason{}
}

func (m *model) cannotBegin(s *state, at engine.At) engine.Reason {
	return m.cannotTake(&s.members[at[0]], false)
}

func (m *model) cannotSkip(s *state, at engine.At) engine.Reason {
	return m.cannotTake(&s.members[at[0]], true)
}

func (m *model) begin(s *state, at engine.At, _ *engine.Recorder) {
	r := &s.members[at[0]]
	r.phase = begun
	if m.versions[at[0]].raisesIndex == beforeLock {
		r.memory.index = r.passed + 1
	}
}

func inPhase(p phase, otherwise string) func(*state, engine.At) engine.Reason {
	return func(s *state, at engine.At) engine.Reason { return kit.Require(s.members[at[0]].phase == p, otherwise) }
}

// write is one event from lock to unlock, because a commit needs the same lock.
func (m *model) write(s *state, at engine.At, _ *engine.Recorder) {
	r := &s.members[at[0]]
	r.memory.writes[r.passed]++
	switch m.versions[at[0]].raisesIndex {
	case beforeLock:
		finishEntry(s, at, nil)
	case underLock:
		raise(s, at, nil)
	case afterUnlock:
		r.phase = written
	}
}

func raise(s *state, at engine.At, _ *engine.Recorder) {
	s.members[at[0]].memory.index = s.members[at[0]].passed + 1
	finishEntry(s, at, nil)
}

func finishEntry(s *state, at engine.At, _ *engine.Recorder) {
	r := &s.members[at[0]]
	r.passed, r.phase = r.passed+1, idle
}

// hasNoBatch is why the bug needs an earlier write: a new index alone causes no commit.
func hasNoBatch(s *state, at engine.At) engine.Reason {
	r := &s.members[at[0]]
	return kit.Require(!r.isDown && r.memory.writes != r.disk.writes, "it has no uncommitted write")
}

func commit(s *state, at engine.At, _ *engine.Recorder) {
	s.members[at[0]].disk = s.members[at[0]].memory
}

func (m *model) defragment(s *state, at engine.At, _ *engine.Recorder) {
	r := &s.members[at[0]]
	r.disk.writes = r.memory.writes
	if m.versions[at[0]].defragStoresIndex {
		r.disk.index = r.memory.index
	}
}

func (m *model) cannotCrash(s *state, at engine.At) engine.Reason {
	if s.members[at[0]].isDown {
		return engine.Because("it is down")
	}
	return kit.Require(int(s.crashes) < m.crashes, "this setup allows no more crashes")
}

func crash(s *state, at engine.At, _ *engine.Recorder) {
	s.members[at[0]] = member{isDown: true, disk: s.members[at[0]].disk}
	s.crashes++
}

func isRunning(s *state, at engine.At) engine.Reason {
	return kit.Require(s.members[at[0]].isDown, "it is running")
}

func restart(s *state, at engine.At, _ *engine.Recorder) {
	r := &s.members[at[0]]
	r.isDown, r.memory = false, r.disk
}

// These tests of entry e, counted from 0, serve both the rules and the scene.
func (r *member) hasSkipped(e int) bool  { return e < int(r.passed) && r.memory.writes[e] == 0 }
func (r *member) hasRepeated(e int) bool { return r.memory.writes[e] > 1 || r.disk.writes[e] > 1 }
func (r *member) isAhead(e int) bool     { return e < int(r.disk.index) && r.disk.writes[e] == 0 }
func (r *member) isBehind(e int) bool    { return e >= int(r.disk.index) && r.disk.writes[e] > 0 }
func (r *member) lacks(e int) bool       { return r.disk.writes[e] == 0 }

// first returns the reason for the first entry that fails a test. Its numbers are the member, the
// entry, its key and the index on disk.
func (m *model) first(s *state, fails func(*member, int) bool, reason string) engine.Reason {
	for i := range m.members {
		for e := range m.entries {
			if r := &s.members[i]; fails(r, e) {
				return engine.Because(reason, i+1, e+1, e, int(r.disk.index))
			}
		}
	}
	return engine.Reason{}
}

func (m *model) skippedWrite(s *state) engine.Reason {
	return m.first(s, (*member).hasSkipped, "m{0} has skipped entry {1} without writing it, so key {2:key} is lost on m{0} @ m{0}/memory-{2:key}")
}

func (m *model) repeatedWrite(s *state) engine.Reason {
	return m.first(s, (*member).hasRepeated, "m{0} has written entry {1} twice, so its revision is too high @ m{0}/revision")
}

func (m *model) tornCommit(s *state) engine.Reason {
	if reason := m.first(s, (*member).isAhead, "m{0} has consistent index {3} on disk, but not the write of entry {1} @ m{0}/disk-index"); !reason.Well() {
		return reason
	}
	return m.first(s, (*member).isBehind, "m{0} has the write of entry {1} on disk, but consistent index {3} @ m{0}/disk-index")
}

func (m *model) missingKey(s *state) engine.Reason {
	return m.first(s, (*member).lacks, "m{0} does not have key {2:key} on disk ~ m{0} never gets key {2:key} @ m{0}/disk-{2:key}")
}
