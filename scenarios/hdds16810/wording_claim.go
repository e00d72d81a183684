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

// claimRule describes a rule that a false claim breaks.
func (n narrator) claimRule(name, label, risk string) engine.RuleEnding {
	r := engine.RuleEnding{Name: name, IsAnswer: name == "no-read-of-hole", Label: label, Risk: risk, Cause: n.claimCause, Held: n.heldAtClaim, Patch: n.withGrainNote(n.claimPatch)}
	if name == "bcsid-held" || name == "bcsid-good" { // the other rules say themselves what follows from it
		r.Broken, r.Threat, r.Effect = n.claimHeadline, n.claimThreat, n.claimEffect
	}
	return r
}

// blamedChunk returns the replica and the chunk that the rule of a moment points to, or -1.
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

// claimOf returns the claim that breaks the rule of a moment, traced back to the round that made it.
func (n narrator) claimOf(at engine.Moment) claim {
	c := claim{peer: -1}
	if c.node, c.chunk = n.blamedChunk(at); c.node < 0 {
		return c
	}
	isClaimed := func(step int) bool { return c.chunk < stateAt(at, step).nodes[c.node].replica.Claimed(n.layout) }
	switch r := &stateAt(at, at.Harm).nodes[c.node].replica; {
	case !isClaimed(at.Harm):
		if n.layout.Commit(c.chunk) == 0 {
			c.kind = byCommitZero
		}
	case r.Chunks[c.chunk].Listed():
		if r.State != datanode.Unhealthy {
			c.kind = byDamage
		}
	default:
		if round, ok := n.roundAt(at, kit.Onset(at.Harm, isClaimed), c.node); ok {
			c.peer, c.kind = round.peer, n.raiseKind(round, c.chunk)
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
	asked, answered := step, step
	if r.peer = task(step-1).Peer() - 1; n.grain == grainRound {
		r.peer = n.roundPeer(at.Trace.Event(step), node)
	} else {
		asked = kit.Onset(step-1, func(step int) bool { return task(step).Phase >= datanode.ReconcileServed })
		answered = kit.Onset(step-1, func(step int) bool { return task(step).Phase >= datanode.ReconcileRepairs })
	}
	if r.peer < 0 || answered < 0 {
		return r, false
	}
	s := stateAt(at, answered)
	r.version, r.asked, r.answered = n.version(stateAt(at, step), node), &stateAt(at, asked).nodes[r.peer].replica, &s.nodes[r.peer].replica
	r.bcsid, r.isSent = r.answered.BCSID, n.version(s, node).SendsBCSID && n.version(s, r.peer).SendsBCSID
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
	case !state.Listed():
		return byPeerClaim
	case state != datanode.ChunkGood:
		return byOmission
	}
	return byOlderTree
}

// claimHeadline names the replica and the chunk of a false claim.
func (n narrator) claimHeadline(at engine.Moment) string {
	i, c := n.blamedChunk(at)
	r := &stateAt(at, at.Harm).nodes[i].replica
	if n.claimOf(at).kind == byDamage {
		return nodeName(i) + " claims a chunk that a disk fault has damaged"
	}
	if r.Chunks[c].Listed() {
		return fmt.Sprintf("%s counts as healthy, but its chunk %d is damaged", nodeName(i), datanode.ChunkNumber(c))
	}
	// An ending has this clause too, so it leaves out a number that changes while the claim lasts.
	switch end := &stateAt(at, at.Trace.Len()).nodes[i].replica; {
	case end.Chunks[c] != datanode.ChunkGood && end.BCSID != r.BCSID:
		return fmt.Sprintf("%s claims chunk %d, which it lacks", nodeName(i), datanode.ChunkNumber(c))
	case end.Chunks[c] == datanode.ChunkGood && n.firstClaimedChunkNotHeld(end) != noChunk:
		return nodeName(i) + " claims chunks that it lacks"
	case end.Chunks[c] == datanode.ChunkGood && !n.isRestored(engine.Moment{Trace: at.Trace, Step: at.Trace.Len()}):
		return fmt.Sprintf("%s claims BCSID %d before it has chunk %d", nodeName(i), r.BCSID, datanode.ChunkNumber(c))
	}
	return fmt.Sprintf("%s claims BCSID %d without chunk %d", nodeName(i), r.BCSID, datanode.ChunkNumber(c))
}

// claimThreat names the replica only if it reconciles with that peer already. Otherwise it may be
// another one.
func (n narrator) claimThreat(at engine.Moment) string {
	c := n.claimOf(at)
	if c.peer < 0 || stateAt(at, at.Step).nodes[c.node].task.Peer()-1 != c.peer {
		return "a replica will claim a chunk that it does not have intact"
	}
	return fmt.Sprintf("%s will claim BCSID %d without chunk %d", nodeName(c.node), stateAt(at, at.Harm).nodes[c.node].replica.BCSID, datanode.ChunkNumber(c.chunk))
}

// claimCause explains how a false claim has come about.
func (n narrator) claimCause(at engine.Moment) string {
	c, oldTree := n.claimOf(at), ""
	if c.hasOldTree {
		oldTree = fmt.Sprintf(" At that time %s had chunk %d, but had not written that into its Merkle tree yet.", nodeName(c.peer), datanode.ChunkNumber(c.chunk))
	}
	if c.isAdopted {
		return kit.Only(n.isAdoptedAfterUpgrade(c), nodeName(c.node)+" was upgraded to a version that goes beyond the patch. ") +
			fmt.Sprintf("%s adopts the container BCSID of %s, because their Merkle trees are equal. But that BCSID covers chunk %d, which neither tree lists.",
				nodeName(c.node), nodeName(c.peer), datanode.ChunkNumber(c.chunk)) + oldTree
	}
	switch c.kind {
	case unknownClaim:
		return ""
	case byDamage:
		return "After a disk fault, a replica counts as healthy until a scan finds the damage."
	case byCommitZero:
		return "In the layout of Ozone's tests block 0 is committed at BCSID 0. A part of that block has BCSID 0 too, so no check can reject the read."
	}
	return fmt.Sprintf(map[claimKind]string{
		byEachBlock: "%s can raise its container BCSID with each block that it pulls from %s, even if it still lacks a chunk that this BCSID covers.",
		byPeerBlock: "After a clean round %s raises its container BCSID to the highest block BCSID that it has pulled. But %s, itself partly repaired, serves blocks above its own container BCSID.",
		byPeerClaim: "%s lacks a chunk that %s lacks too, so it never learns of it. The container BCSID of that peer was too high already.",
		byOmission:  "A Merkle tree omits the chunks that its replica has lost. So %s never learns of such a chunk from %s, and counts the round as clean.",
		byOlderTree: "%s compares with an old Merkle tree of %s, which does not list the missing chunk yet. So the round counts as clean.",
	}[c.kind], nodeName(c.node), nodeName(c.peer)) + kit.Only(c.kind == byPeerBlock, oldTree)
}

// heldAtClaim names the moment at which a datanode turned to the peer that misleads it.
func (n narrator) heldAtClaim(at engine.Moment) string {
	c, s := n.claimOf(at), stateAt(at, at.Step)
	if c.kind != byPeerBlock || stateAt(at, at.Step-1).nodes[c.node].task.Peer()-1 == c.peer {
		return ""
	}
	if p := &s.nodes[c.peer].replica; s.nodes[c.node].task.Peer()-1 == c.peer && slices.Max(p.Blocks[:]) > p.BCSID {
		return fmt.Sprintf("when %s turned to %s, which had a block at BCSID %d but container BCSID %d", nodeName(c.node), nodeName(c.peer), slices.Max(p.Blocks[:]), p.BCSID)
	}
	return ""
}

func (n narrator) claimEffect(at engine.Moment) string {
	i, c := n.blamedChunk(at)
	r := &stateAt(at, at.Harm).nodes[i].replica
	if r.Chunks[c].Listed() {
		return fmt.Sprintf("%s claims chunk %d, which is damaged.", nodeName(i), datanode.ChunkNumber(c)) +
			kit.Only(!n.isIntactSomewhere(stateAt(at, at.Harm), c), " No replica has it intact, so a scan can only mark the replica UNHEALTHY.")
	}
	return kit.Only(r.State == datanode.QuasiClosed,
		fmt.Sprintf("%s claims chunk %d, which it lacks. SCM goes by such claims when it picks the replicas to close and to copy.", nodeName(i), datanode.ChunkNumber(c)))
}

// claimPatch says what the patch does about a false claim.
func (n narrator) claimPatch(at engine.Moment) string {
	const (
		caps   = "The peer sends its container BCSID, and no raise goes above it."
		inVain = caps + " That does not prevent this claim, because the peer's BCSID covers the chunk too."
	)
	if n.claimOf(at).isAdopted {
		return "The patch raises a BCSID only for blocks that a round has pulled. Adopting one is left to HDDS-16011."
	}
	return map[claimKind]string{
		byDamage:     "A disk fault can do this in every version. The patch is about what a reconciliation claims.",
		byCommitZero: "This comes from the layout, and is the same in every version.",
		byEachBlock:  "Since HDDS-15542 the container BCSID rises only after a clean round, which does not prevent every false claim. The patch also caps it at the peer's container BCSID.",
		byPeerBlock:  caps + " Both datanodes need the patch before that round.",
		byPeerClaim:  inVain, byOmission: inVain, byOlderTree: inVain,
	}[n.claimOf(at).kind]
}

// healedSentence says how a false claim has ended.
func (n narrator) healedSentence(at engine.Moment) string {
	if at.Rule == "patch-only-lowers" {
		return "A BCSID was higher than in the unpatched run alongside, and is not any more."
	}
	i, c := n.blamedChunk(at)
	if i < 0 || c >= stateAt(at, at.Harm).nodes[i].replica.Claimed(n.layout) {
		return ""
	}
	return "No healthy replica claims too much any more."
}
