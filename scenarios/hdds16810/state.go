package hdds16810

import (
	"strconv"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// maxNodes counts the spare datanode, d4, too.
const maxNodes = 4

// state is the whole system: one container with its replicas on several datanodes, and SCM.
type state struct {
	nodes        [maxNodes]node // d1 has index 0
	failuresLeft int8           // calls to a peer that may still fail in this run
	scm          scm            // zero with scm=off; see [model.scmKnowledge]
}

// node is one datanode.
type node struct {
	replica      datanode.Replica
	task         datanode.Reconciliation // the reconciliation that runs, if any
	commandsLeft int8                    // reconcile commands of the administrator that have not started
	scanDue      bool                    // a task has ended, and has scheduled an on-demand scan
	upgraded     bool
}

func (n *node) hasReplica() bool { return n.replica.State != datanode.NoReplica }

func (n *node) isReconciling() bool { return n.task.Phase != datanode.ReconcileIdle }

// numberOf returns the number of the datanode with an index, 1 for d1. Package datanode names peers
// and origins by number.
func numberOf(i int8) int8 { return i + 1 }

// scm holds SCM's knowledge of the container. SCM acts on reports, which may be old.
type scm struct {
	replicas       [maxNodes]reportedReplica
	containerState datanode.ReplicaState // QUASI_CLOSED or CLOSED
	sequenceID     int8                  // of the container; it only grows
	closeSent      nodeSet               // a force close command is on its way to these
}

// reportedReplica is a replica as its datanode has last reported it.
type reportedReplica struct {
	state      datanode.ReplicaState
	sequenceID int8 // SCM's name for the container BCSID
	origin     int8 // the number of the datanode that first wrote the data
}

func replicaReport(r *datanode.Replica) reportedReplica {
	return reportedReplica{r.State, r.BCSID, r.Origin}
}

// nodeSet is a set of datanodes, by index.
type nodeSet [maxNodes]bool

// nodeBits is a set of datanodes as one number, which a finding can carry.
type nodeBits int

func (b nodeBits) with(i int) nodeBits { return b | 1<<i }

func (b nodeBits) has(i int) bool { return b&(1<<i) != 0 }

// rpc is a call of a reconciling datanode to its peer. The ReadChunk call for a chunk has the
// index of that chunk, and the GetBlock call for block b is firstGetBlock + b.
type rpc int8

const (
	noRPC           = rpc(datanode.NoCall)
	firstGetBlock   = rpc(datanode.GetBlock)
	getChecksumInfo = firstGetBlock + datanode.MaxBlocks // asks for the Merkle tree
)

func (r rpc) isGetBlock() bool { return r >= firstGetBlock && r < getChecksumInfo }

// chunk returns the chunk that a ReadChunk call asks for.
func (r rpc) chunk() int8 { return int8(r) }

// block returns the block that a GetBlock or ReadChunk call is about.
func (r rpc) block() int8 { return diskPart(r).block() }

// withinBlock returns the call as [datanode.Reconciliation.RepairBlock] names it.
func (r rpc) withinBlock() int8 { return int8(min(r, firstGetBlock)) }

// diskPart is a chunk, by its index, or the file of block b, as datanode.MaxChunks + b.
type diskPart int8

func (p diskPart) isFile() bool { return p >= datanode.MaxChunks }

func (p diskPart) block() int8 {
	if p.isFile() {
		return int8(p) - datanode.MaxChunks
	}
	return int8(p) / datanode.ChunksPerBlock
}

func (p diskPart) contains(chunk int8) bool {
	return int8(p) == chunk || p.isFile() && p.block() == chunk/datanode.ChunksPerBlock
}

// model holds the parts of a setup that the rules read. It does not change in a run.
type model struct {
	setup            engine.Setup
	layout           datanode.Layout
	nodeCount        int
	versions         [maxNodes]datanode.ReconcileVersion
	upgradedVersions [maxNodes]datanode.ReconcileVersion
	grain            grain
	scmActs          bool // SCM has events of its own
	scansAnyTime     bool // not only after a reconciliation
	isSuiteLayout    bool // the container is that of Ozone's tests
	isRepairable     bool // at the start, every chunk is intact on some replica
	init             state
	unpatchedTwin    *model // with lockstep=on, the same setup without the patch
}

// A grain says how much of a reconciliation one event does. A round is the part with one peer.
type grain int8

const (
	grainFine  grain = iota // a step of a round
	grainFine2              // the same, but the peer answers in two steps
	grainRound              // a whole round
	grainChunk              // like grainFine, but a block is repaired chunk by chunk
)

var grains = map[string]grain{"fine": grainFine, "fine-2": grainFine2, "round": grainRound, "chunk": grainChunk}

func newModel(u engine.Setup) *model {
	m := &model{
		setup:        u,
		layout:       datanode.StandardLayout(),
		nodeCount:    3,
		grain:        grains[u.Get("grain")],
		scmActs:      u.Is("scm", "on"),
		scansAnyTime: u.Is("scanner", "on"),
	}
	m.isSuiteLayout = u.Is("layout", "suite")
	if m.isSuiteLayout {
		m.layout = datanode.SuiteLayout()
	}
	if u.Is("spare", "on") {
		m.nodeCount = maxNodes
	}
	for i := range maxNodes {
		name := nodeArgs[i].Name
		m.versions[i] = versionOf(u.Get(name), u, name)
		m.upgradedVersions[i] = m.versions[i]
		if !u.Is("upgrade", "off") {
			m.upgradedVersions[i] = versionOf(u.Get("upgrade"), u, name)
		}
	}
	m.init = m.initialState()
	m.isRepairable = true
	for i := range m.layout.Chunks() {
		m.isRepairable = m.isRepairable && m.isIntactSomewhere(&m.init, i)
	}
	if u.Is("lockstep", "on") {
		twin := *m
		for i := range maxNodes {
			twin.versions[i] = versionOf("shipped", u, nodeArgs[i].Name)
			twin.upgradedVersions[i] = twin.versions[i]
		}
		m.unpatchedTwin = &twin
	}
	return m
}

// versions has the mechanisms of each version. The patch is SendsBCSID.
var versions = map[string]datanode.ReconcileVersion{
	"shipped":        {},
	"release":        {RaisesPerBlock: true, TakesHolesAsPulled: true},
	"release-strict": {RaisesPerBlock: true},
	"cap":            {SendsBCSID: true},
	"cap-never":      {SendsBCSID: true, NeedsBCSID: true},
	"adopt-any":      {SendsBCSID: true, AdoptsEqual: true},
	"adopt-healthy":  {SendsBCSID: true, AdoptsEqual: true, AdoptsHealthyOnly: true},
}

// versionOf returns a version, changed by the switches that a setup has for the named datanode.
func versionOf(key string, u engine.Setup, name string) datanode.ReconcileVersion {
	v := versions[key]
	v.ServesTreeFirst = u.Is(name+"-serve", "tree-first")
	v.WritesTreeFirst = u.Is(name+"-raise", "tree-first")
	return v
}

// version returns the code that a datanode runs now.
func (m *model) version(s *state, i int8) *datanode.ReconcileVersion {
	if s.nodes[i].upgraded {
		return &m.upgradedVersions[i]
	}
	return &m.versions[i]
}

func (m *model) initialState() state {
	s := state{failuresLeft: int8(kit.NumberOf(m.setup, "failures"))}
	for i := range int8(3) { // the spare datanode starts without a replica
		s.nodes[i].replica = m.initialReplica(numberOf(i), m.setup.Get(nodeName(i)+"-start"))
	}
	if m.grain != grainRound {
		for i := range m.nodeCount {
			s.nodes[i].commandsLeft = int8(kit.NumberOf(m.setup, "commands"))
		}
	}
	if m.scmActs {
		s.scm = m.fullyInformedSCM(&s)
	}
	return s
}

// initialReplica returns the replica for a choice of the setting d1-start, d2-start or d3-start.
// That is a number of commits, "b1-only", or a damage that the scanner has found.
func (m *model) initialReplica(origin int8, choice string) datanode.Replica {
	state := datanode.QuasiClosed
	if m.isSuiteLayout {
		state = datanode.Closed
	}
	if commits, err := strconv.Atoi(choice); err == nil {
		return datanode.Prefix(m.layout, int8(commits), state, origin)
	}
	if choice == "b1-only" {
		return datanode.OneBlock(m.layout, 1, state, origin)
	}
	r := datanode.Prefix(m.layout, m.layout.Commits(), state, origin)
	for _, kind := range damageKinds {
		for _, part := range partArgs {
			if choice == kind.arg.Name+"-"+part.Name {
				damageDisk(&r, diskPart(part.N), kind.to)
			}
		}
	}
	r.Scan("", nil)
	return r
}

// isIntactSomewhere reports whether some replica has a chunk intact.
func (m *model) isIntactSomewhere(s *state, chunk int8) bool {
	for i := range m.nodeCount {
		if s.nodes[i].replica.Chunks[chunk] == datanode.ChunkGood {
			return true
		}
	}
	return false
}
