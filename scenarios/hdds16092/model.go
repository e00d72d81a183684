package hdds16092

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

// oms is the number of replicas: one that is stopped, and its peers.
const oms = 3

// state is the whole system: the OMs over one log.
type state struct{ oms [oms]member }

// member is one OM: how far it is, and what its tables have.
type member struct {
	om.Recorded
	phase phase
	gone  bool // somebody has stopped it, or it has crashed: once at most

	seen    names // what its lookups find: caches over RocksDB
	rows    names // RocksDB
	answers [maxLog + 1]answer
}

// phase is what an OM's process does.
type phase int8

const (
	up phase = iota
	stopping
	down
	terminated // by an exception in a request (ExitUtils.terminate)
)

var phaseNames = [...]string{"UP", "STOPPING", "DOWN", "TERMINATED"}

// model has the parts of a setup that do not change in a run.
type model struct {
	setup    engine.Setup
	node     raft.Node // the log, committed, the same for every OM
	requests []request // entry i is at i-1
	before   names     // what every OM begins with
	after    names     // what every OM should have at the end
	flows    [oms]om.Flow
	code     [oms]version
}

// version is what code an OM runs.
type version struct {
	snapshot om.SnapshotRule
	upgrades bool // it is started again with the fix
}

func newModel(u engine.Setup) *model {
	m := &model{setup: u}
	m.before, m.requests = logOf(u)
	m.node.Last = int8(len(m.requests))
	m.node.Commit = m.node.Last
	for i, r := range m.requests {
		if r.op == conf {
			m.node.Term++
			m.node.Entries[i].Ring = raft.Only(0, 1, 2)
		}
		m.node.Entries[i].Term = m.node.Term
	}
	m.after = m.before
	for i, r := range m.requests {
		m.after.run(int8(i+1), r)
	}
	for x := range m.flows {
		m.flows[x].Number = int8(x + 1)
		if u.Is("index", "h10546") {
			m.flows[x].Index = om.Index10546
		}
		m.code[x] = versionOf(u.Get(omArgs[x].Name))
	}
	return m
}

// last is the last entry of the log.
func (m *model) last() int8 { return m.node.Last }

// whole reports whether an OM can take snapshots and stop. The others are there for comparison,
// and flush each entry at once.
func (m *model) whole(x int8) bool { return x == 0 || m.setup.Is("stops", "all") }

// fixed reports whether an OM was started with the fix, after it ran as shipped.
func (m *model) fixed(o *member, x int8) bool { return o.gone && o.phase == up && m.code[x].upgrades }

// rule is how an OM's snapshots write the index at the moment.
func (m *model) rule(o *member, x int8) om.SnapshotRule {
	if m.fixed(o, x) {
		return om.SnapshotOrdered
	}
	return m.code[x].snapshot
}

// versionOf is the code behind the choice of a version.
func versionOf(choice string) version {
	return map[string]version{
		"shipped": {snapshot: om.SnapshotOverwrites},
		"compare": {snapshot: om.SnapshotCompares},
		"ordered": {snapshot: om.SnapshotOrdered},
		"upgrade": {snapshot: om.SnapshotOverwrites, upgrades: true},
	}[choice]
}

// logOf is the log of a setup, and what there is before it.
func logOf(u engine.Setup) (before names, log []request) {
	ratis, rename := request{op: conf}, request{op: renameKey}
	create, commit, remove := request{createKey, final}, request{commitKey, final}, request{deleteKey, final}
	switch u.Get("log") {
	case "publish":
		return before, []request{ratis, {createKey, tmp}, {commitKey, tmp}, rename, {deleteKey, tmp}}
	case "rename":
		return before, []request{ratis, {createKey, tmp}, {commitKey, tmp}, rename}
	case "replace":
		before.keys[tmp].blocks, before.keys[final].blocks = fresh, old
		return before, []request{ratis, remove, rename}
	case "delete":
		before.keys[final].blocks = old
		return before, []request{ratis, remove}
	case "touch":
		before.keys[final].blocks = old
		return before, []request{ratis, {touchKey, final}}
	case "followed":
		return before, []request{ratis, create, commit, ratis}
	}
	return before, []request{ratis, create, commit}
}

// machine is the scenario's machine for a setup.
func machine(u engine.Setup) engine.Machine {
	m := newModel(u)
	var init state
	for x := range init.oms {
		init.oms[x].seen, init.oms[x].rows = m.before, m.before
	}
	return engine.Compile(engine.Model[state]{
		Init:       init,
		Actions:    m.actions(),
		Properties: m.properties(),
		Panels:     m.panels(),
		Scene:      m.scene,
		Differs:    m.difference,
		Names:      engine.Names{"answer": answerSays[:], "blocks": blockNames[:], "key": keyNames[:]},
	})
}
