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
func (t *Reconciliation) RepairBlock(v *ReconcileVersion, own, peer *Replica, failing int8, log *Teller) {
	t.BeginRepair(own, peer, failing == GetBlock, log)
	for t.Repair.Left != 0 {
		t.ReadChunk(own, peer, t.Repair.Left.lowest() == failing, log)
	}
	t.PutBlock(v, own, log)
}

// BeginRepair takes the next block off the worklist and asks the peer for its
// metadata (GetBlock, with BCSID 0, so that no BCSID is checked). A peer that
// has no replica any more fails the call.
func (t *Reconciliation) BeginRepair(own, peer *Replica, fails bool, log *Teller) {
	b := t.Head()
	what := t.repairReason(b)
	left := t.takeFromWorklist(b)
	t.Repair = blockRepair{Active: true, Block: b, Left: left}
	if fails || peer.State == NoReplica {
		t.Repair.Left = 0
		t.Repair.Failed = true
		t.Skip &^= left
		log.logGetBlockFailure(what, b)
		return
	}
	t.Repair.Oracle = peer.listedChunks(b)
	t.Repair.BCSID = peer.Blocks[b]
	t.seekReadableChunk(own, log)
}

// repairReason returns why a block is on the worklist, in the words of Ozone's log.
func (t *Reconciliation) repairReason(b int8) string {
	switch {
	case t.Whole.has(b):
		return "missing block"
	case t.Pull.inBlock(b) != 0:
		return "missing chunk"
	}
	return "corrupt chunk"
}

// takeFromWorklist removes the first item of the worklist, which is about block b, and returns its
// chunks.
func (t *Reconciliation) takeFromWorklist(b int8) indexSet {
	chunks := t.Pull.inBlock(b)
	if !t.Whole.has(b) && chunks == 0 {
		chunks = t.Fix.inBlock(b)
		t.Fix &^= chunks
		return chunks
	}
	t.Whole.remove(b)
	t.Pull &^= chunks
	return chunks
}

// seekReadableChunk goes on to the next chunk to read. It skips chunks that the peer flags as unhealthy. It stops
// reading the block at a hole, where the local replica lacks the preceding chunk.
func (t *Reconciliation) seekReadableChunk(own *Replica, log *Teller) {
	for t.Repair.Left != 0 {
		i := t.Repair.Left.lowest()
		if i%ChunksPerBlock > 0 && !own.Chunks[i-1].Listed() {
			t.Skip &^= t.Repair.Left
			t.Repair.Left = 0
			t.Repair.Hole = true
			log.logStopAtHole(i)
			return
		}
		if !t.Skip.has(i) {
			return
		}
		t.Skip.remove(i)
		t.Repair.Left.remove(i)
		t.Repair.Passed = true
		log.logSkippedChunk(i, t.Peer())
	}
}

// ReadChunk reads the next chunk from the peer and writes it. The client checks
// the checksum, so what is not good at the peer cannot be read. A datanode
// refuses to write beyond the end of a block's file.
func (t *Reconciliation) ReadChunk(own, peer *Replica, fails bool, log *Teller) {
	i := t.Repair.Left.lowest()
	t.Repair.Left.remove(i)
	if fails || peer.Chunks[i] != ChunkGood || own.fileEndsBefore(i) {
		t.Skip &^= t.Repair.Left
		t.Repair.Left = 0
		t.Repair.Failed = true
		log.logReadChunkFailure(i, t.Peer())
		return
	}
	own.writeChunk(i)
	t.Tree.addHealthyChunk(i)
	log.recordPulledChunk(i, t.Peer())
	t.seekReadableChunk(own, log)
}

// PutBlock ends the repair of a block. The pulled chunks always stay. The block takes the peer's block BCSID
// only if it has every chunk that the peer's metadata lists. A new block that lacks such a chunk keeps BCSID 0.
func (t *Reconciliation) PutBlock(v *ReconcileVersion, own *Replica, log *Teller) {
	p := t.Repair
	t.Repair = blockRepair{}
	here := own.listedChunks(p.Block)
	if here == 0 { // nothing to put
		t.Covered = false
		log.logRepairEnd(p, t.Peer(), false)
		return
	}
	covered := !p.Failed && !p.Hole && p.Oracle&^here == 0
	t.Covered = t.Covered && covered
	overlooksHoles := v.RaisesPerBlock && v.TakesHolesAsPulled && !p.Failed
	adoptsBCSID := covered || overlooksHoles
	if !adoptsBCSID {
		log.logRepairEnd(p, t.Peer(), true)
		return
	}
	own.Blocks[p.Block] = max(own.Blocks[p.Block], p.BCSID)
	t.Adopted = max(t.Adopted, own.Blocks[p.Block])
	if v.RaisesPerBlock {
		own.BCSID = max(own.BCSID, own.Blocks[p.Block])
	}
	log.logRepairEnd(p, t.Peer(), false)
}

// Reads reports whether the repair of the next block would try to read the given chunk, if no fault is injected into
// the reads before it.
func (t *Reconciliation) Reads(own, peer *Replica, chunk int8) bool {
	try := *t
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
func (t *Reconciliation) BlocksReadChunk(own, peer *Replica, from, chunk int8) engine.Reason {
	if why := t.BlocksRepair(from, chunk/ChunksPerBlock); !why.Well() {
		return why
	}
	try := *t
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
func (t *Reconciliation) BlocksPutBlock(own, peer *Replica, from, block int8) engine.Reason {
	if why := t.BlocksRepair(from, block); !why.Well() {
		return why
	}
	try := *t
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
func (t *Reconciliation) DropHead() {
	if t.Repair.Active {
		t.Repair = blockRepair{}
		return
	}
	t.takeFromWorklist(t.Head())
}
