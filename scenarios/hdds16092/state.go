package hdds16092

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

const (
	omCount = 3 // one OM that is stopped, and its peers
	maxLog  = 5 // the length of the longest log
)

var omArgs = kit.Replicas("om", omCount)

// state is the whole system: the OMs, which apply the same log.
type state struct{ oms [omCount]replica }

// A replica is one OM. Its indexes are in [om.Recorded]. The bug is about three of them: Applied
// is the applied index in memory, Index the transaction index in RocksDB, and Rows the last
// transaction whose rows are in RocksDB.
type replica struct {
	om.Recorded
	phase      phase
	hasStopped bool // it has begun to shut down, or has crashed; that happens at most once

	cache   tables             // what a request finds: the table caches over RocksDB
	db      tables             // RocksDB
	answers [maxLog + 1]answer // for each entry, what it has answered
}

// A phase is the state of an OM's process.
type phase int8

const (
	up phase = iota
	stopping
	down
	terminated // by an exception in a request (ExitUtils.terminate)
)

func (r *replica) isRunning() bool { return r.phase == up || r.phase == stopping }

// tables holds the rows of the only bucket.
type tables struct {
	keyTable     [2]row
	openKeyTable [2]bool  // whether a client is writing the key
	deletedTable blockSet // the blocks that are listed for deletion
}

// The keys of the bucket, as positions in its tables.
const (
	tmpKey = iota
	dataKey
)

// A row is a key in the keyTable. The zero row is a key that does not exist.
type row struct {
	blocks   blocks
	updateID int8 // the entry that has written it last
}

// blocks identifies the data that a row points to.
type blocks int8

const (
	noBlocks blocks = iota
	oldBlocks
	newBlocks
)

// A blockSet is a set of blocks.
type blockSet uint8

func (s *blockSet) add(b blocks)                  { *s |= 1 << b }
func (s blockSet) has(b blocks) bool              { return s&(1<<b) != 0 }
func (s blockSet) isEmpty() bool                  { return s == 0 }
func (s blockSet) isSubsetOf(other blockSet) bool { return s&^other == 0 }

// A request is what a log entry asks for.
type request struct {
	op  op
	key int8
}

type op int8

const (
	conf op = iota // a new leader's first entry, which concerns only Ratis
	createKey
	commitKey
	deleteKey
	renameKey // of tmpKey to dataKey
	setTimes
)

// An answer is the status of the response to a request.
type answer int8

const (
	noAnswer answer = iota
	ok
	keyNotFound
	keyAlreadyExists
	illegalArgument // no response, but an exception that terminates the OM
)

// model holds the parts of a setup that do not change in a run.
type model struct {
	setup    engine.Setup
	raftLog  raft.Node // committed, and the same for every OM
	requests []request // entry i is at i-1
	initial  tables    // what every OM begins with
	expected tables    // the result of applying each entry once
	flows    [omCount]om.Flow
	versions [omCount]version
}

// A version is the code that an OM runs.
type version struct {
	snapshot om.SnapshotRule
	upgrades bool // it has the fix from its restart on
}

var versionsByChoice = map[string]version{
	"shipped": {snapshot: om.SnapshotOverwrites}, // the bug
	"compare": {snapshot: om.SnapshotCompares},
	"ordered": {snapshot: om.SnapshotOrdered}, // the fix
	"upgrade": {snapshot: om.SnapshotOverwrites, upgrades: true},
}

func newModel(setup engine.Setup) *model {
	m := &model{setup: setup}
	m.initial, m.requests = logForSetup(setup)
	m.raftLog = committedLog(m.requests)
	m.expected = m.initial
	for i, r := range m.requests {
		m.expected.execute(int8(i+1), r)
	}
	for x := range m.flows {
		m.flows[x].Number = int8(x + 1)
		if setup.Is("index", "h10546") {
			m.flows[x].Index = om.Index10546
		}
		m.versions[x] = versionsByChoice[setup.Get(omArgs[x].Name)]
	}
	return m
}

func (m *model) initialState() state {
	var s state
	for x := range s.oms {
		s.oms[x].cache = m.initial
		s.oms[x].db = m.initial
	}
	return s
}

func (m *model) lastEntry() int8 { return m.raftLog.Last }

// canStop reports whether OM x can take snapshots and stop. The others are there for comparison,
// and flush each entry at once.
func (m *model) canStop(x int8) bool { return x == 0 || m.setup.Is("stops", "all") }

// isUpgraded reports whether o, which is OM x, has restarted with the fix after it ran unpatched.
func (m *model) isUpgraded(o *replica, x int8) bool {
	return o.hasStopped && o.phase == up && m.versions[x].upgrades
}

// snapshotRule returns how the snapshots of o, which is OM x, now write the transaction index.
func (m *model) snapshotRule(o *replica, x int8) om.SnapshotRule {
	if m.isUpgraded(o, x) {
		return om.SnapshotOrdered
	}
	return m.versions[x].snapshot
}

// logForSetup returns the rows that exist at the start, and the requests that every OM applies.
func logForSetup(setup engine.Setup) (initial tables, log []request) {
	election := request{op: conf}
	rename := request{op: renameKey}
	create := request{createKey, dataKey}
	commit := request{commitKey, dataKey}
	remove := request{deleteKey, dataKey}
	switch setup.Get("log") {
	case "publish":
		return initial, []request{election, {createKey, tmpKey}, {commitKey, tmpKey}, rename, {deleteKey, tmpKey}}
	case "rename":
		return initial, []request{election, {createKey, tmpKey}, {commitKey, tmpKey}, rename}
	case "replace":
		initial.keyTable[tmpKey].blocks = newBlocks
		initial.keyTable[dataKey].blocks = oldBlocks
		return initial, []request{election, remove, rename}
	case "delete":
		initial.keyTable[dataKey].blocks = oldBlocks
		return initial, []request{election, remove}
	case "touch":
		initial.keyTable[dataKey].blocks = oldBlocks
		return initial, []request{election, {setTimes, dataKey}}
	case "followed":
		return initial, []request{election, create, commit, election}
	}
	return initial, []request{election, create, commit}
}

// committedLog returns a Ratis log with the requests, in which each CONF entry begins a term.
func committedLog(requests []request) raft.Node {
	log := raft.Node{Last: int8(len(requests)), Commit: int8(len(requests))}
	for i, r := range requests {
		if r.op == conf {
			log.Term++
			log.Entries[i].Ring = raft.Only(0, 1, 2)
		}
		log.Entries[i].Term = log.Term
	}
	return log
}
