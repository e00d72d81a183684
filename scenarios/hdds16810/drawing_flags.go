package hdds16810

import (
	"fmt"
	"slices"

	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
)

// replicaFlags says which parts of a replica show a failure or its cause.
type replicaFlags struct {
	bcsid    scene.Flag
	misleads bool   // its container BCSID is the cause of another replica's failure
	origin   string // where a container BCSID that causes a failure has come from, or what has capped it
	tree     scene.Flag
	chunks   [datanode.MaxChunks]scene.Flag
	blocks   [datanode.MaxBlocks]scene.Flag

	blockScope   string // why a correct block BCSID has misled a peer
	damageIsMain bool   // a damaged chunk is the failure, and no BCSID is false
	lagIsMain    bool   // several replicas may stay behind, and the story explains this one
}

// blame records which parts of the replicas to flag for the violated properties. The cause of a failure lies in an
// earlier step, and often on a peer. It is flagged only while it still has the value that caused the failure.
type blame struct {
	history
	now      *state
	replicas [maxNodes]replicaFlags
	arrows   []scene.Arrow
}

// blameReplicas returns the failures and causes to mark in a state.
func (m *model) blameReplicas(s *state, c scene.Context) *blame {
	b := &blame{history: history{m, c}, now: s}
	for i := range int8(m.nodeCount) {
		if s.nodes[i].replica.State == datanode.NoReplica {
			continue
		}
		if len(c.Broken) == 0 {
			b.traceWhoCappedBCSID(i)
			continue
		}
		b.flagBCSIDCoveringHole(i)
	}
	// If the failure is a damaged chunk, the story blames the disk. A BCSID that also lags is no part of that.
	isDiskFailure := slices.ContainsFunc(b.replicas[:], func(f replicaFlags) bool { return f.damageIsMain })
	if !c.IsBroken("data-converges", "bcsid-converges", "closable") || isDiskFailure {
		return b
	}
	for i := range int8(m.nodeCount) {
		if s.nodes[i].replica.State != datanode.NoReplica {
			b.flagWhatNeverConverges(i)
		}
	}
	return b
}

// flagBCSIDCoveringHole marks a container BCSID that covers a missing chunk. Of a damaged chunk
// it marks only the chunk, because the BCSID was true.
func (b *blame) flagBCSIDCoveringHole(i int8) {
	r := &b.now.nodes[i].replica
	f := &b.replicas[i]
	c := b.context
	trusted := r.State != datanode.Unhealthy && c.IsBroken("bcsid-good", "closed-complete", "source-complete")
	for chunk := range r.Claimed(b.layout) {
		hole := !r.Chunks[chunk].InMetadata() && c.IsBroken("bcsid-held", "no-read-of-hole")
		if hole || trusted && r.Chunks[chunk] != datanode.ChunkGood {
			f.chunks[chunk] = scene.Harm
			if r.Chunks[chunk].InMetadata() {
				f.damageIsMain = !c.IsBroken("bcsid-held")
			} else {
				f.bcsid = scene.Harm
			}
		}
	}
	if hole := b.firstClaimedChunkNotHeld(r); f.bcsid == scene.Harm && hole >= 0 {
		b.traceWhyBCSIDRose(i, hole)
	}
}

// traceWhyBCSIDRose finds out why the container BCSID of a replica has risen over a hole.
func (b *blame) traceWhyBCSIDRose(i, hole int8) {
	step, ok := b.stepSinceWhichHolds(i, func(r *datanode.Replica) bool { return r.Claimed(b.layout) > hole })
	if !ok {
		return
	}
	before := b.stateAt(step - 1)
	raised := b.stateAt(step).nodes[i].replica
	round, ok := b.roundAt(i, step)
	if !ok {
		return
	}
	peer := nodeName(round.peer)
	f := &b.replicas[i]
	switch {
	case round.isCopy:
		f.origin = "copied from " + peer
		b.blameBCSID(round)
	case b.version(&before, i).RaisesPerBlock:
		block := b.firstBlockReachingBCSID(i, raised.BCSID)
		f.origin = fmt.Sprintf("raised with block %d", block)
		f.blocks[block] = scene.Cause
		return
	case !round.heardBCSID && round.served.BCSID < raised.BCSID:
		if b.blameCopiedBlock(i, round, raised.BCSID) {
			return
		}
	case !round.served.Chunks[hole].InMetadata():
		f.origin = "taken over from " + peer
		b.blameBCSID(round)
	default:
		f.origin = fmt.Sprintf("the tree of %s omitted chunk %d", peer, datanode.ChunkNumber(hole))
		b.replicas[round.peer].tree = scene.Cause.If(b.now.nodes[round.peer].replica.Tree.Leaf(hole) == "absent")
	}
	if step == b.context.Step {
		b.arrows = append(b.arrows, scene.Arrow{
			From:  peer,
			To:    nodeName(i),
			Text:  fmt.Sprintf("BCSID %d without chunk %d", raised.BCSID, datanode.ChunkNumber(hole)),
			Fails: true,
		})
	}
}

// blameBCSID marks the container BCSID of the peer of a round, and reports whether it is unchanged.
func (b *blame) blameBCSID(round pastRound) bool {
	r := &b.now.nodes[round.peer].replica
	if r.State == datanode.NoReplica || r.BCSID != round.served.BCSID {
		return false
	}
	b.replicas[round.peer].misleads = true
	return true
}

// firstBlockReachingBCSID returns the first block of a replica that reaches a BCSID.
func (b *blame) firstBlockReachingBCSID(i, bcsid int8) int8 {
	block := int8(0)
	for block < b.layout.Blocks-1 && b.now.nodes[i].replica.Blocks[block] < bcsid {
		block++
	}
	return block
}

// blameCopiedBlock marks the block of the peer whose BCSID a replica has made its container BCSID,
// or else its own copy of that block. It reports whether an arrow leads from there.
func (b *blame) blameCopiedBlock(i int8, round pastRound, bcsid int8) bool {
	block := b.firstBlockReachingBCSID(i, bcsid)
	b.replicas[i].origin = fmt.Sprintf("copied from block %d of %s", block, nodeName(round.peer))
	if peer := &b.now.nodes[round.peer].replica; !peer.HasBlock(block) || peer.Blocks[block] != bcsid {
		b.replicas[i].blocks[block] = scene.Cause
		return false
	}
	b.replicas[round.peer].blocks[block] = scene.Cause
	b.replicas[round.peer].blockScope = fmt.Sprintf("only for block %d", block)
	if block < b.layout.Blocks-1 {
		return false
	}
	b.arrows = append(b.arrows, scene.Arrow{From: blockID(round.peer, block), To: bcsidID(i), Fails: true})
	return true
}

// traceWhoCappedBCSID records which peer has kept the container BCSID of a replica below that of
// its last block.
func (b *blame) traceWhoCappedBCSID(i int8) {
	n := &b.now.nodes[i]
	last := b.layout.Blocks - 1
	bcsid := n.replica.Blocks[last]
	if !b.version(b.now, i).SendsBCSID || bcsid <= n.replica.BCSID || n.task.Pending() {
		return
	}
	if step, ok := b.stepSinceWhichHolds(i, func(r *datanode.Replica) bool { return r.Blocks[last] == bcsid }); ok {
		if round, ok := b.roundAt(i, step); ok && round.isCapped && round.served.BCSID == n.replica.BCSID {
			b.replicas[i].origin = "capped by " + nodeName(round.peer)
		}
	}
}

// flagWhatNeverConverges marks what a replica never gets: a chunk, or the BCSID that its chunks
// deserve.
func (b *blame) flagWhatNeverConverges(i int8) {
	r := &b.now.nodes[i].replica
	f := &b.replicas[i]
	for chunk := range b.layout.Chunks() {
		if r.Chunks[chunk] != datanode.ChunkGood && b.isObtainable(b.now, chunk) {
			f.chunks[chunk] = scene.Harm
		}
	}
	if b.isBehind(r) {
		f.bcsid = scene.Harm
		b.traceWhyBCSIDLags(i)
	}
}

// traceWhyBCSIDLags finds out why the last block has not raised the container BCSID. No later round
// adopts that block again.
func (b *blame) traceWhyBCSIDLags(i int8) {
	last := b.layout.Blocks - 1
	f := &b.replicas[i]
	f.origin = fmt.Sprintf("block %d did not raise it", last)
	if step, ok := b.stepSinceWhichHolds(i, func(r *datanode.Replica) bool { return r.Blocks[last] == b.layout.Last() }); ok {
		switch round, ok := b.roundAt(i, step); {
		case ok && round.isCopy:
			f.origin = "copied from " + nodeName(round.peer)
			b.blameBCSID(round)
			return
		case ok && round.isCapped:
			f.origin = fmt.Sprintf("the patch capped it at %s's %d", nodeName(round.peer), round.served.BCSID)
			if b.now.nodes[i].replica.BCSID != round.served.BCSID { // an earlier block has raised it since
				f.origin = fmt.Sprintf("block %d’s raise was capped", last)
			}
			// Like [narrator.stallSynopsis], the drawing leads with the first replica that the patch has capped.
			f.lagIsMain = !slices.ContainsFunc(b.replicas[:i], func(other replicaFlags) bool { return other.lagIsMain })
			if b.blameBCSID(round) {
				return
			}
		}
	}
	f.blocks[last] = scene.Cause
}
