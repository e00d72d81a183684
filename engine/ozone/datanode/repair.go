package datanode

import "interleave/engine"

// These are values for the parameter failing of [Reconciliation.RepairBlock]. Any other value is the number of
// the chunk whose read fails.
const (
	NoCall   int8 = -1
	GetBlock int8 = MaxChunks
)

// RepairBlock repairs the next block of the worklist in one step. failing says which call to the peer fails:
// GetBlock, the read of the chunk with that number, or NoCall for none.
func (r *Reconciliation) RepairBlock(v *ReconcileVersion, own, peer *Replica, failing int8, log *Teller) {
	r.BeginRepair(own, peer, failing == GetBlock, log)
	for r.Repair.Left != 0 {
		r.ReadChunk(own, peer, r.Repair.Left.lowest() == failing, log)
	}
	r.PutBlock(v, own, log)
}

// BeginRepair takes the next block off the worklist and asks the peer for its
// metadata (GetBlock, with BCSID 0, so that no BCSID is checked). A peer that
// has no replica any more fails the call.
func (r *Reconciliation) BeginRepair(own, peer *Replica, fails bool, log *Teller) {
	b := r.Head()
	what := r.repairReason(b)
	left := r.takeFromWorklist(b)
	r.Repair = blockRepair{Active: true, Block: b, Left: left}
	if fails || peer.State == NoReplica {
		r.Repair.Left = 0
		r.Repair.Failed = true
		r.Skip &^= left
		log.logGetBlockFailure(what, b)
		return
	}
	r.Repair.Oracle = peer.listedChunks(b)
	r.Repair.BCSID = peer.Blocks[b]
	r.seekReadableChunk(own, log)
}

// repairReason returns why a block is on the worklist, in the words of Ozone's log.
func (r *Reconciliation) repairReason(b int8) string {
	switch {
	case r.Whole.has(b):
		return "missing block"
	case r.Pull.inBlock(b) != 0:
		return "missing chunk"
	}
	return "corrupt chunk"
}

// takeFromWorklist removes the first item of the worklist, which is about block b, and returns its
// chunks.
func (r *Reconciliation) takeFromWorklist(b int8) indexSet {
	chunks := r.Pull.inBlock(b)
	if !r.Whole.has(b) && chunks == 0 {
		chunks = r.Fix.inBlock(b)
		r.Fix &^= chunks
		return chunks
	}
	r.Whole.remove(b)
	r.Pull &^= chunks
	return chunks
}

// seekReadableChunk goes on to the next chunk to read. It skips chunks that the peer flags as unhealthy. It stops
// reading the block at a hole, where the local replica lacks the preceding chunk.
func (r *Reconciliation) seekReadableChunk(own *Replica, log *Teller) {
	for r.Repair.Left != 0 {
		i := r.Repair.Left.lowest()
		if i%ChunksPerBlock > 0 && !own.Chunks[i-1].InMetadata() {
			r.Skip &^= r.Repair.Left
			r.Repair.Left = 0
			r.Repair.Hole = true
			log.logStopAtHole(i)
			return
		}
		if !r.Skip.has(i) {
			return
		}
		r.Skip.remove(i)
		r.Repair.Left.remove(i)
		r.Repair.Passed = true
		log.logSkippedChunk(i, r.Peer())
	}
}

// ReadChunk reads the next chunk from the peer and writes it. The client checks
// the checksum, so what is not good at the peer cannot be read. A datanode
// refuses to write beyond the end of a block's file.
func (r *Reconciliation) ReadChunk(own, peer *Replica, fails bool, log *Teller) {
	i := r.Repair.Left.lowest()
	r.Repair.Left.remove(i)
	if fails || peer.Chunks[i] != ChunkGood || own.fileEndsBefore(i) {
		r.Skip &^= r.Repair.Left
		r.Repair.Left = 0
		r.Repair.Failed = true
		log.logReadChunkFailure(i, r.Peer())
		return
	}
	own.writeChunk(i)
	r.Tree.addHealthyChunk(i)
	log.recordPulledChunk(i, r.Peer())
	r.seekReadableChunk(own, log)
}

// PutBlock ends the repair of a block. The pulled chunks always stay. The block takes the peer's block BCSID
// only if it has every chunk that the peer's metadata lists. A new block that lacks such a chunk keeps BCSID 0.
func (r *Reconciliation) PutBlock(v *ReconcileVersion, own *Replica, log *Teller) {
	p := r.Repair
	r.Repair = blockRepair{}
	here := own.listedChunks(p.Block)
	if here == 0 { // nothing to put
		r.Covered = false
		log.logRepairEnd(p, r.Peer(), false)
		return
	}
	covered := !p.Failed && !p.Hole && p.Oracle&^here == 0
	r.Covered = r.Covered && covered
	overlooksHoles := v.RaisesPerBlock && v.TakesHolesAsPulled && !p.Failed
	adoptsBCSID := covered || overlooksHoles
	if !adoptsBCSID {
		log.logRepairEnd(p, r.Peer(), true)
		return
	}
	own.Blocks[p.Block] = max(own.Blocks[p.Block], p.BCSID)
	r.Adopted = max(r.Adopted, own.Blocks[p.Block])
	if v.RaisesPerBlock {
		own.BCSID = max(own.BCSID, own.Blocks[p.Block])
	}
	log.logRepairEnd(p, r.Peer(), false)
}

// Reads reports whether the repair of the next block would try to read the given chunk, if no fault is injected into
// the reads before it.
func (r *Reconciliation) Reads(own, peer *Replica, chunk int8) bool {
	try := *r
	mine := *own
	if !try.Repair.Active {
		try.BeginRepair(&mine, peer, false, nil)
	}
	for try.Repair.Left != 0 {
		if try.Repair.Left.lowest() == chunk {
			return true
		}
		try.ReadChunk(&mine, peer, false, nil)
	}
	return false
}

// BlocksReadChunk allows the read of the next chunk of the block whose turn it is.
func (r *Reconciliation) BlocksReadChunk(own, peer *Replica, from, chunk int8) engine.Reason {
	if why := r.BlocksRepair(from, chunk/ChunksPerBlock); !why.Well() {
		return why
	}
	try := *r
	mine := *own
	if !try.Repair.Active {
		try.BeginRepair(&mine, peer, false, nil)
	}
	if next := try.Repair.Left.lowest(); next < 0 {
		return engine.Because("it has all chunks of block {0} that it can pull", int(try.Repair.Block))
	} else if next != chunk {
		return engine.Because("it pulls chunk {0} first", ChunkNumber(next))
	}
	return engine.Reason{}
}

// BlocksPutBlock allows the end of a block's repair once no chunk is left to read.
func (r *Reconciliation) BlocksPutBlock(own, peer *Replica, from, block int8) engine.Reason {
	if why := r.BlocksRepair(from, block); !why.Well() {
		return why
	}
	try := *r
	mine := *own
	if !try.Repair.Active {
		try.BeginRepair(&mine, peer, false, nil)
	}
	if next := try.Repair.Left.lowest(); next >= 0 {
		return engine.Because("it pulls chunk {0} first", ChunkNumber(next))
	}
	return engine.Reason{}
}

// DropHead takes the next block off the worklist without repairing it. Call it on a copy of the task to see
// which blocks follow.
func (r *Reconciliation) DropHead() {
	if r.Repair.Active {
		r.Repair = blockRepair{}
		return
	}
	r.takeFromWorklist(r.Head())
}
