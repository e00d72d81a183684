package etcd13766

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

var (
	members = kit.Replicas("m", 3)    // all that a setup may have
	keys    = []string{"a", "b", "c"} // the key that each entry of the WAL puts
)

// state is the whole system: the members, which all have the same WAL.
type state struct {
	members    [3]member
	crashCount int8
}

// A member is one etcd server.
type member struct {
	isDown       bool
	appliedIndex int8    // the last entry that the apply loop has finished or skipped; 0 after a crash
	phase        phase   // how far it is with the next one
	memory       backend // with the batch transaction that is still open
	disk         backend // as of the last commit
}

func (m *member) nextEntry() int8 { return m.appliedIndex + 1 }

// A backend is the content of a member's database.
type backend struct {
	consistentIndex int8    // the last entry that it claims to contain
	writes          [3]int8 // how often each entry was written, from 0; a flag would hide the second time
}

// revision returns the store's revision, which starts at 1 and rises with each write.
func (b backend) revision() int { return 1 + int(b.writes[0]+b.writes[1]+b.writes[2]) }

// A phase says how far the apply loop is with an entry.
type phase int8

const (
	idle    phase = iota
	begun         // the entry waits for the backend lock
	written       // only in index-last: the index has yet to follow
)

// A version says when a member raises its consistent index, and whether a defragmentation stores it.
type version struct {
	raisesIndex       moment
	defragStoresIndex bool
}

// A moment is a point in the apply of one entry, relative to the backend lock of its write.
type moment int8

const (
	beforeLock moment = iota
	underLock
	afterUnlock
)

var versionsByChoice = map[string]version{
	"v3-5-2":     {raisesIndex: beforeLock}, // the bug
	"v3-5-3":     {raisesIndex: underLock},  // the fix
	"v3-5-6":     {raisesIndex: underLock, defragStoresIndex: true},
	"index-last": {raisesIndex: afterUnlock},
}

// model holds the parts of a setup that do not change in a run.
type model struct {
	memberCount, entryCount, maxCrashes int
	versions                            [3]version
}

func newModel(setup engine.Setup) *model {
	m := &model{
		memberCount: kit.NumberOf(setup, "members"),
		entryCount:  kit.NumberOf(setup, "entries"),
		maxCrashes:  kit.NumberOf(setup, "crashes"),
	}
	for i, member := range members {
		m.versions[i] = versionsByChoice[setup.Get(member.Name)]
	}
	return m
}
