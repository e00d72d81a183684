package hdds16810

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// claim is a replica that vouches for a chunk which it does not have intact.
type claim struct {
	node, chunk int8
	kind        claimKind
	peer        int8 // of the round that has raised the BCSID, or -1
	hasOldTree  bool // the peer has the chunk intact, but its tree does not list it yet
	isAdopted   bool // from a peer with an equal tree, which only some versions do
}

// claimKind says how a replica has come to claim too much.
type claimKind int8

const (
	unknownClaim claimKind = iota
	byDamage               // the chunk was damaged later
	byCommitZero           // its block was committed at BCSID 0, which every replica has
	byEachBlock            // the releases raise with each block
	byPeerBlock            // the peer has a block above its container BCSID
	byPeerClaim            // the peer claims too much itself
	byOmission             // the peer's tree omits what it has lost
	byOlderTree            // the peer has raised its BCSID, and not yet written its tree
)

// blamedChunk returns the replica and the chunk for which the property at.Rule is violated, or -1.
func (n narrator) blamedChunk(at engine.Moment) (node, chunk int8) {
	for i := range int8(n.nodeCount) {
		for c := range n.layout.Chunks() {
			if kit.Blames(at, fmt.Sprintf("%s/chunk/b%dc%d", nodeName(i), c/datanode.ChunksPerBlock, c%datanode.ChunksPerBlock)) {
				return i, c
			}
		}
	}
	return -1, -1
}

// claimOf returns the claim that violates the property at.Rule, traced back to the round that made it.
func (n narrator) claimOf(at engine.Moment) claim {
	c := claim{peer: -1}
	c.node, c.chunk = n.blamedChunk(at)
	if c.node < 0 {
		return c
	}
	isClaimed := func(step int) bool { return c.chunk < stateAt(at, step).nodes[c.node].replica.Claimed(n.layout) }
	switch r := &stateAt(at, at.Harm).nodes[c.node].replica; {
	case !isClaimed(at.Harm):
		if n.layout.Commit(c.chunk) == 0 {
			c.kind = byCommitZero
		}
	case r.Chunks[c.chunk].InMetadata():
		if r.State != datanode.Unhealthy {
			c.kind = byDamage
		}
	default:
		if round, ok := n.roundAt(at, kit.Onset(at.Harm, isClaimed), c.node); ok {
			c.peer = round.peer
			c.kind = n.raiseKind(round, c.chunk)
			c.hasOldTree = round.answered.Chunks[c.chunk] == datanode.ChunkGood && round.answered.Tree.OK&(1<<c.chunk) == 0
			c.isAdopted = round.version.AdoptsEqual && round.hasEqualTree
		}
	}
	return c
}

func (n narrator) isAdoptedAfterUpgrade(c claim) bool {
	return c.isAdopted && !n.versions[c.node].AdoptsEqual
}

// peerRound is what a datanode has heard from its peer in one round.
type peerRound struct {
	peer            int8
	version         *datanode.ReconcileVersion // of the datanode
	asked, answered *datanode.Replica          // the peer when its answer began, and when it ended
	bcsid           int8                       // that the peer has sent, or would have
	hasEqualTree    bool                       // before the step
	isSent          bool                       // both datanodes have the patch
}

// roundAt returns the round of a datanode that a step belongs to.
func (n narrator) roundAt(at engine.Moment, step int, node int8) (r peerRound, ok bool) {
	if step <= 0 {
		return r, false
	}
	task := func(step int) *datanode.Reconciliation { return &stateAt(at, step).nodes[node].task }
	asked := step
	answered := step
	r.peer = task(step-1).Peer() - 1
	if n.grain == grainRound {
		r.peer = n.roundPeer(at.Trace.Event(step), node)
	} else {
		asked = kit.Onset(step-1, func(step int) bool { return task(step).Phase >= datanode.ReconcileServed })
		answered = kit.Onset(step-1, func(step int) bool { return task(step).Phase >= datanode.ReconcileRepairs })
	}
	if r.peer < 0 || answered < 0 {
		return r, false
	}
	s := stateAt(at, answered)
	r.version = n.version(stateAt(at, step), node)
	r.asked = &stateAt(at, asked).nodes[r.peer].replica
	r.answered = &s.nodes[r.peer].replica
	r.bcsid = r.answered.BCSID
	r.isSent = n.version(s, node).SendsBCSID && n.version(s, r.peer).SendsBCSID
	r.hasEqualTree = stateAt(at, step-1).nodes[node].replica.Tree == r.answered.Tree
	if heard := task(answered); heard.PeerKnown {
		r.bcsid = heard.PeerBCSID
	}
	return r, true
}

// roundPeer returns the peer of an event that is a whole round of a datanode, or -1.
func (n narrator) roundPeer(event engine.EventInfo, node int8) int8 {
	for peer := range int8(n.nodeCount) {
		if strings.Contains(string(event.Event), ":"+nodeName(node)+":"+nodeName(peer)) {
			return peer
		}
	}
	return -1
}

// raiseKind returns why a round has raised a BCSID over a chunk that it has not pulled.
func (n narrator) raiseKind(r peerRound, chunk int8) claimKind {
	isInTree := func(p *datanode.Replica) bool { return (p.Tree.OK|p.Tree.Bad)&(1<<chunk) != 0 }
	switch state := r.answered.Chunks[chunk]; {
	case r.version.RaisesPerBlock:
		return byEachBlock
	case isInTree(r.asked) && isInTree(r.answered):
		return unknownClaim
	case r.bcsid == 0 || r.bcsid < n.layout.Commit(chunk):
		if slices.Max(r.answered.Blocks[:]) > r.bcsid {
			return byPeerBlock
		}
		return unknownClaim
	case !state.InMetadata():
		return byPeerClaim
	case state != datanode.ChunkGood:
		return byOmission
	}
	return byOlderTree
}
