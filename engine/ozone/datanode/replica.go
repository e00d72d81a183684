package datanode

import (
	"strconv"

	"interleave/engine"
)

// ReplicaState is the state of a container replica.
type ReplicaState int8

// The states of a replica. Ozone has more, which no scenario needs.
const (
	NoReplica ReplicaState = iota
	QuasiClosed
	Unhealthy // permanent: a replica never leaves this state
	Closed
)

var replicaStates = [...]string{"-", "QUASI_CLOSED", "UNHEALTHY", "CLOSED"}

func (s ReplicaState) String() string { return replicaStates[s] }

// ReplicaStates returns the names of the states, for the placeholders of reasons.
func ReplicaStates() []string { return replicaStates[:] }

// Replica is a datanode's copy of the container. The zero Replica is none.
type Replica struct {
	State  ReplicaState
	Origin int8             // number of the datanode that the data was written on first
	BCSID  int8             // of the container: what the replica claims
	Blocks [MaxBlocks]int8  // BCSID of each block; 0 while the block is absent
	Chunks [MaxChunks]Chunk // what is on disk
	Tree   Tree             // the persisted tree, which peers get; it may lag behind the blocks
}

// Prefix returns a replica that has applied the first n commits. Its tree is made from the metadata.
func Prefix(l Layout, n int8, state ReplicaState, origin int8) Replica {
	r := Replica{State: state, Origin: origin}
	for i := range min(n*l.PerCommit, l.Chunks()) {
		r.Chunks[i] = ChunkGood
		r.Blocks[i/ChunksPerBlock] = l.Commit(i)
		r.BCSID = l.Commit(i)
	}
	r.Tree = r.treeFromMetadata()
	return r
}

// OneBlock returns a replica with one complete block and container BCSID 0, as after a round in which
// the other blocks failed.
func OneBlock(l Layout, block int8, state ReplicaState, origin int8) Replica {
	r := Replica{State: state, Origin: origin}
	for i := range int8(ChunksPerBlock) {
		r.Chunks[block*ChunksPerBlock+i] = ChunkGood
	}
	r.Blocks[block] = l.Committed(block)
	r.Tree = r.treeFromMetadata()
	return r
}

// Damage changes what is on disk; the metadata stays. A chunk goes missing because the file of its
// block is cut short, so the chunks behind it go with it.
func (r *Replica) Damage(chunk int8, to Chunk) {
	r.Chunks[chunk] = to
	for i := chunk + 1; to == ChunkMissing && i%ChunksPerBlock != 0; i++ {
		if r.Chunks[i].InMetadata() {
			r.Chunks[i] = ChunkMissing
		}
	}
}

// fileEndsBefore reports whether the file of a block ends before the offset of a chunk.
func (r *Replica) fileEndsBefore(chunk int8) bool {
	return chunk%ChunksPerBlock > 0 && (r.Chunks[chunk-1] == ChunkMissing || r.Chunks[chunk-1] == ChunkGone)
}

// LoseFile deletes the file of a block; its metadata stays.
func (r *Replica) LoseFile(block int8) {
	for i := block * ChunksPerBlock; i < (block+1)*ChunksPerBlock; i++ {
		if r.Chunks[i].InMetadata() {
			r.Chunks[i] = ChunkGone
		}
	}
}

// writeChunk puts a pulled chunk on disk and into the metadata. A file that was gone
// is there again, without the chunks that were in it.
func (r *Replica) writeChunk(chunk int8) {
	first := chunk / ChunksPerBlock * ChunksPerBlock
	for i := first; i < first+ChunksPerBlock; i++ {
		if r.Chunks[i] == ChunkGone {
			r.Chunks[i] = ChunkMissing
		}
	}
	r.Chunks[chunk] = ChunkGood
}

// listedChunks returns the chunks of a block that the metadata has.
func (r *Replica) listedChunks(block int8) indexSet {
	var s indexSet
	for i := block * ChunksPerBlock; i < (block+1)*ChunksPerBlock; i++ {
		if r.Chunks[i].InMetadata() {
			s.add(i)
		}
	}
	return s
}

// HasBlock reports whether the metadata has the block.
func (r *Replica) HasBlock(block int8) bool { return r.listedChunks(block) != 0 }

// Held returns the highest commit n such that the metadata lists every chunk of the commits up to n. If even the
// first commit is incomplete, it returns l.First-1.
func (r *Replica) Held(l Layout) int8 {
	held := l.First - 1
	for i := range l.Chunks() {
		if !r.Chunks[i].InMetadata() {
			break
		}
		if i%l.PerCommit == l.PerCommit-1 {
			held = l.Commit(i)
		}
	}
	return held
}

// Whole reports whether every chunk is listed.
func (r *Replica) Whole(l Layout) bool { return r.Held(l) == l.Last() }

// Claimed returns how many chunks the container BCSID covers. An empty replica has BCSID 0 too, so 0
// covers nothing, even if there is a commit 0.
func (r *Replica) Claimed(l Layout) int8 {
	if r.BCSID == 0 {
		return 0
	}
	return l.Through(r.BCSID)
}

// NotHeld returns the first chunk that the container BCSID covers and the metadata lacks, or -1. If
// good is set, a damaged chunk counts as lacking.
func (r *Replica) NotHeld(l Layout, good bool) int8 {
	for i := range r.Claimed(l) {
		if !r.Chunks[i].InMetadata() || good && r.Chunks[i] != ChunkGood {
			return i
		}
	}
	return -1
}

// BlocksScan allows a scan if there is a replica.
func (r *Replica) BlocksScan() engine.Reason {
	if r.State == NoReplica {
		return engine.Because("it has no replica")
	}
	return engine.Reason{}
}

// Scan makes the tree from what is on disk (ContainerScanHelper.scanData). It
// looks only at what the replica's own metadata lists, so a chunk that the
// replica never had is no error. Any error makes it UNHEALTHY.
func (r *Replica) Scan(name string, rec *engine.Recorder) {
	r.Tree = r.treeFromDisk()
	errors := 0
	first := ChunkAbsent
	for _, c := range r.Chunks {
		if c == ChunkAbsent || c == ChunkGood {
			continue
		}
		errors++
		if errors == 1 {
			first = c
		}
		r.State = Unhealthy
	}
	if rec != nil && errors > 0 {
		logCorruption(name, errors, scanErrors[first], rec)
	}
}

// logCorruption logs the result of a scan that has found damage: the number of errors, and the
// first of them.
func logCorruption(name string, errors int, first string, rec *engine.Recorder) {
	found := "1 error: "
	if errors > 1 {
		found = strconv.Itoa(errors) + " errors. The first error is: "
	}
	rec.Log(name, engine.Error, "OnDemandContainerScanner", "Corruption detected in container [1]. Marking it UNHEALTHY. Container has %s%s …", found, first)
}

var scanErrors = [...]string{ChunkCorrupt: "CORRUPT_CHUNK", ChunkMissing: "MISSING_CHUNK", ChunkGone: "MISSING_DATA_FILE"}

// A ReadAnswer is the result of a client's read of a block.
type ReadAnswer int8

// The answers to a read.
const (
	ReadOK        ReadAnswer = iota
	UnknownBCSID             // the container BCSID is too low (BlockUtils.verifyBCSId)
	BCSIDMismatch            // the block BCSID is too low (BlockManagerImpl.getBlock)
	NoSuchBlock              // the container BCSID passes, and the block is not there
)

var readAnswers = [...]string{"OK", "UNKNOWN_BCSID", "BCSID_MISMATCH", "NO_SUCH_BLOCK"}

func (a ReadAnswer) String() string { return readAnswers[a] }

// Read returns the answer to a read of a block at its committed BCSID. The container BCSID is checked
// before that of the block.
func (r *Replica) Read(l Layout, block int8) ReadAnswer {
	switch at := l.Committed(block); {
	case r.BCSID < at:
		return UnknownBCSID
	case !r.HasBlock(block):
		return NoSuchBlock
	case r.Blocks[block] < at:
		return BCSIDMismatch
	}
	return ReadOK
}
