package hdds16832

import (
	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
)

// The OMs, by number. Throughout the package x is such a number, l that of a leader and f that of a
// follower. at holds the arguments of an event, which are OMs.
const (
	om1 int8 = iota // "a" in commands: it starts alone
	om2             // "b": the first to be bootstrapped
	om3             // "c": the second
	oms = 3
)

const allOMs = raft.Peers(1<<oms - 1)

// state is the whole system.
type state struct {
	ring        raft.Ring // the role, term, log and commit index of each OM
	oms         [oms]ozoneManager
	config      raft.Peers // the node IDs in ozone-site.xml, which is the same on every OM
	partitioned raft.Peers // these OMs reach no other one
}

// ozoneManager is one OM without its Raft log.
type ozoneManager struct {
	process process
	applied int8 // the last entry that it has applied
	flushed int8 // the last entry in RocksDB, as transactionInfoTable has it
	// lastConfApplied is the last configuration entry that it has ever applied, also before a crash.
	lastConfApplied int8
	members         ha.Members // its three maps of peers, of which the snapshot provider has one
	install         ha.Install // the progress of its checkpoint install
}

// process is the state of an OM's process.
type process int8

const (
	notStarted process = iota // or decommissioned
	up
	down
)

// model holds the parts of a setup that the rules read. It does not change during a run.
type model struct {
	setup engine.Setup  // says which events exist; guards and effects read the fields below
	rules [oms]ha.Rules // the number and the version of each OM

	snapshotThreshold int // log indexes between two Ratis snapshots
	purgeGap          int // log indexes between two purges
	indexesPerConf    int // see logIndex
	indexesPerWrite   int

	purgesToMinCommit  bool // a leader purges only what every member has committed
	startsAlone        bool // om1 starts alone, and the others are bootstrapped
	allowsDecommission bool // of om2
	allowsPartitions   bool
	allowsOverlap      bool // of an election or a snapshot with a bootstrap
	// notifiesForPrevious is RATIS-2487: a leader also asks for an install if it has purged the entry
	// before the one that a follower needs.
	notifiesForPrevious bool
	// sparesInstalled is RATIS-2500: it does not ask a follower whose snapshot ends with that entry.
	sparesInstalled bool

	maxEntries int8 // in a log
	maxTerms   int8
}

// newModel reads a setup.
func newModel(u engine.Setup) *model {
	m := &model{
		setup: u, snapshotThreshold: 3, purgeGap: 3, indexesPerConf: 1, indexesPerWrite: 1, maxEntries: 6, maxTerms: 2,
		purgesToMinCommit:   u.Is("purge", "min-commit"),
		startsAlone:         u.Is("peers", "alone"),
		allowsDecommission:  u.Is("decommission", "on"),
		allowsPartitions:    u.Is("cut", "on"),
		allowsOverlap:       u.Is("overlap", "on"),
		notifiesForPrevious: !u.Is("ratis", "3-2-1"),
		sparesInstalled:     u.Is("ratis", "3-3-1"),
	}
	if u.Is("scale", "report") {
		m.snapshotThreshold = 50
		m.purgeGap = 50
		m.indexesPerConf = 2
		m.indexesPerWrite = 47
	}
	switch {
	case m.allowsPartitions:
		m.maxEntries = 11
		m.maxTerms = 3
	case !m.startsAlone:
		m.maxEntries = 4
	case u.Is("crash", "on"), m.allowsOverlap:
		m.maxEntries = 5
	}
	for i := range m.rules {
		m.rules[i] = ha.Rules{Self: int8(i), Names: omKeys, IDs: omTitles, Version: versionOf(u.Get(omKeys[i]))}
	}
	return m
}

// versionOf returns the mechanisms of a version. "add-always" is the report's patch.
func versionOf(key string) ha.Version {
	return map[string]ha.Version{
		"shipped":    {},
		"add-always": {AddsAlways: true},
		"put-first":  {PutsFirst: true},
		"null-check": {ChecksNull: true},
		"catch-all":  {CatchesAll: true},

		"add-always-null-check": {AddsAlways: true, ChecksNull: true},
	}[key]
}

// initialState returns OMs that have not started, with empty storage.
func (m *model) initialState() state {
	s := state{config: raft.Only(om1)}
	if !m.startsAlone {
		s.config = allOMs
		for i := range s.ring {
			s.ring[i].Ring = allOMs
		}
	}
	return s
}

// logIndex returns the log index at which an entry ends. With scale=report, one entry of the model
// stands for many of Ozone.
func (m *model) logIndex(n *raft.Node, entry int8) int {
	index := 0
	for i := int8(1); i <= entry; i++ {
		if n.At(i).Conf() {
			index += m.indexesPerConf
		} else {
			index += m.indexesPerWrite
		}
	}
	return index
}

// maxWrites returns how many writes a log may have.
func (m *model) maxWrites() int { return min(int(m.maxEntries)-1, 6) }

// running returns the OMs that are up.
func (s *state) running() (running raft.Peers) {
	for i := range s.oms {
		if s.oms[i].process == up {
			running = running.With(int8(i))
		}
	}
	return running
}

// firstDown returns the first OM that has crashed and not restarted, or -1.
func (s *state) firstDown() int8 {
	for i := range s.oms {
		if s.oms[i].process == down {
			return int8(i)
		}
	}
	return -1
}

// leader returns the leader of the highest term, or -1. A deposed leader does not count, and one that
// has crashed has lost its role.
func (s *state) leader() int8 { return s.ring.Current() }

// areConnected reports whether neither of two OMs is partitioned.
func (s *state) areConnected(x, y int8) bool { return !s.partitioned.Has(x) && !s.partitioned.Has(y) }

// reachableFrom returns the running OMs that x can call, including x.
func (s *state) reachableFrom(x int8) raft.Peers {
	if s.partitioned.Has(x) {
		return raft.Only(x)
	}
	return s.running() &^ s.partitioned
}

// needsCheckpoint reports whether the leader reaches an OM, but has purged entries that it needs.
func (s *state) needsCheckpoint(x int8) bool {
	l := s.leader()
	isReached := l >= 0 && s.oms[x].process == up && s.areConnected(l, x)
	return isReached && s.ring.Behind(l, x) && s.oms[x].applied < s.ring[l].Purged
}

// mustInstall reports whether an OM that the leader reaches can only catch up by installing a checkpoint. Since
// RATIS-2487 that includes an OM whose next entry is the first of the leader's log.
func (m *model) mustInstall(s *state, x int8) bool {
	l := s.leader()
	if l < 0 || l == x || s.oms[x].process != up || !s.areConnected(l, x) {
		return false
	}
	lacksPrevious := s.ring[l].Members().Has(x) && s.ring.Orphan(l, x, m.previousEntry(s, l))
	return s.needsCheckpoint(x) || lacksPrevious && !s.ring.Installed(l, x)
}

// previousEntry returns what Ratis needs to decide whether leader l can name the entry before the one
// that it sends.
func (m *model) previousEntry(s *state, l int8) raft.Previous {
	return raft.Previous{Database: s.oms[l].flushed, Notifies: m.notifiesForPrevious, SparesInstalled: m.sparesInstalled}
}
