package hdds16810

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// claimEnding describes a property that a false claim violates.
func (n narrator) claimEnding(name, label, risk string) engine.RuleEnding {
	r := engine.RuleEnding{
		Name:     name,
		IsAnswer: name == "no-read-of-hole",
		Label:    label,
		Risk:     risk,
		Cause:    n.claimCause,
		Held:     n.heldAtClaim,
		Patch:    n.withGrainNote(n.claimPatch),
	}
	if name == "bcsid-held" || name == "bcsid-good" { // the other properties say themselves what follows from it
		r.Broken = n.claimHeadline
		r.Threat = n.claimThreat
		r.Effect = n.claimEffect
	}
	return r
}

// claimHeadline names the replica and the chunk of a false claim.
func (n narrator) claimHeadline(at engine.Moment) string {
	i, c := n.blamedChunk(at)
	r := &stateAt(at, at.Harm).nodes[i].replica
	if n.claimOf(at).kind == byDamage {
		return nodeName(i) + " claims a chunk that a disk fault has damaged"
	}
	if r.Chunks[c].InMetadata() {
		return fmt.Sprintf("%s counts as healthy, but its chunk %d is damaged", nodeName(i), datanode.ChunkNumber(c))
	}
	// This clause also describes the end of the run. So it leaves out any number that changes before then.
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
	bcsid := stateAt(at, at.Harm).nodes[c.node].replica.BCSID
	return fmt.Sprintf("%s will claim BCSID %d without chunk %d", nodeName(c.node), bcsid, datanode.ChunkNumber(c.chunk))
}

// claimCause explains how a false claim has come about.
func (n narrator) claimCause(at engine.Moment) string {
	c := n.claimOf(at)
	oldTree := ""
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
		byOmission:  "A scan leaves lost chunks out of the Merkle tree. So %s never learns of such a chunk from %s, and counts the round as clean.",
		byOlderTree: "%s compares with an old Merkle tree of %s, which does not list the missing chunk yet. So the round counts as clean.",
	}[c.kind], nodeName(c.node), nodeName(c.peer)) + kit.Only(c.kind == byPeerBlock, oldTree)
}

// heldAtClaim names the moment at which a datanode turned to the peer that misleads it.
func (n narrator) heldAtClaim(at engine.Moment) string {
	c := n.claimOf(at)
	s := stateAt(at, at.Step)
	if c.kind != byPeerBlock || stateAt(at, at.Step-1).nodes[c.node].task.Peer()-1 == c.peer {
		return ""
	}
	if p := &s.nodes[c.peer].replica; s.nodes[c.node].task.Peer()-1 == c.peer && slices.Max(p.Blocks[:]) > p.BCSID {
		const format = "when %s turned to %s, which had a block at BCSID %d but container BCSID %d"
		return fmt.Sprintf(format, nodeName(c.node), nodeName(c.peer), slices.Max(p.Blocks[:]), p.BCSID)
	}
	return ""
}

func (n narrator) claimEffect(at engine.Moment) string {
	i, c := n.blamedChunk(at)
	r := &stateAt(at, at.Harm).nodes[i].replica
	if r.Chunks[c].InMetadata() {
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
		byPeerBlock:  "The peer sends its container BCSID, and no raise goes above it, so a partly repaired peer passes on no more than it claims. Both datanodes need the patch before that round.",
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
