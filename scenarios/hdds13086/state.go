package hdds13086

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// commandCount is the number of commands that SCM may send in a run.
const commandCount = 3

// The only container and the only term of SCM.
const (
	c1   = 1
	term = 1
)

// state holds the locations of the replicas of container c1, and the commands and tasks of datanode
// d1. d1 and d2 always have a replica.
type state struct {
	commandsLeft int8 // that SCM may still send in this run
	hasMoved     bool // the third replica has moved from d3 to d4
	d1           datanode.Datanode
	listedPeers  peerSet // those that some command has listed; only the invariants read it
	askedPeers   peerSet // those that some task has asked; only the invariants read it
}

// peerSet is a set of the other datanodes, indexed by d2, d3 and d4.
type peerSet [3]bool

const (
	d2 = iota
	d3
	d4
)

// addPeersOf adds the peers that a kind of command lists: d2 and d3, or d2 and d4.
func (p *peerSet) addPeersOf(kind datanode.Kind) {
	p[d2] = true
	if kind == datanode.ReconcileD4 {
		p[d4] = true
	} else {
		p[d3] = true
	}
}

// nextKind returns the kind of command that SCM would send now, which lists the other replicas as
// peers.
func (s *state) nextKind() datanode.Kind {
	if s.hasMoved {
		return datanode.ReconcileD4
	}
	return datanode.Reconcile
}

// model holds the parts of a setup that the rules read. It does not change in a run.
type model struct {
	rules   datanode.Rules
	version version
}

// A version selects the code that d1 runs.
type version struct {
	datanode.Version
	takesTurns bool // a task waits while another one reconciles its container
	givesUp    bool // a task ends at the first peer without a replica, as before HDDS-13519
}

// versions has the mechanisms of each version. The fix, container-key, takes PeersInKey away.
var versions = map[string]version{
	"shipped":       {Version: datanode.Version{ChecksTerm: true, PeersInKey: true}, givesUp: true},
	"container-key": {Version: datanode.Version{ChecksTerm: true}},
	"turns":         {Version: datanode.Version{ChecksTerm: true, PeersInKey: true}, takesTurns: true},
}

func newModel(u engine.Setup) *model {
	v := versions[u.Get("d1")]
	return &model{rules: datanode.Rules{Number: 1, Version: v.Version, Threads: 2}, version: v}
}

func initialState() state { return state{commandsLeft: commandCount, d1: datanode.New(term)} }
