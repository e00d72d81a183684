package datanode

// Tree holds the parts of a replica's merkle tree that matter when two trees are compared: the blocks and chunks
// that it lists, and the chunks that it flags as unhealthy. A healthy chunk has the same checksum on every
// replica. The checksum of a corrupt chunk equals no other, even if that chunk is corrupt on another replica too.
type Tree struct {
	Blocks indexSet // listed
	OK     indexSet // chunks that are listed as healthy
	Bad    indexSet // chunks that are listed with checksumMatches=false
}

// treeFromMetadata returns the tree that lists every chunk of the metadata as healthy
// (KeyValueHandler.updateContainerChecksumFromMetadataIfNeeded).
func (r *Replica) treeFromMetadata() Tree {
	var t Tree
	for i := range int8(MaxChunks) {
		if r.Chunks[i].InMetadata() {
			t.addHealthyChunk(i)
		}
	}
	return t
}

// treeFromDisk returns the tree that a scan finds. It flags corrupt chunks, and leaves out missing
// chunks and a block whose file is gone.
func (r *Replica) treeFromDisk() Tree {
	var t Tree
	for i := range int8(MaxChunks) {
		switch r.Chunks[i] {
		case ChunkGood:
			t.addHealthyChunk(i)
		case ChunkCorrupt:
			t.Blocks.add(i / ChunksPerBlock)
			t.Bad.add(i)
		case ChunkMissing:
			t.Blocks.add(i / ChunksPerBlock)
		}
	}
	return t
}

// addHealthyChunk lists a chunk as healthy, and lists its block.
func (t *Tree) addHealthyChunk(chunk int8) {
	t.Blocks.add(chunk / ChunksPerBlock)
	t.OK.add(chunk)
	t.Bad.remove(chunk)
}

// Leaf returns what the tree has of a chunk: "ok", "unhealthy" or "absent".
func (t Tree) Leaf(chunk int8) string {
	switch {
	case t.OK.has(chunk):
		return "ok"
	case t.Bad.has(chunk):
		return "unhealthy"
	}
	return "absent"
}

// A treeDiff lists the blocks and chunks that a replica must pull from a peer, according to their
// two trees (ContainerDiffReport).
type treeDiff struct {
	missingBlocks   indexSet // blocks that only the peer lists, with all it lists of them
	missingChunks   indexSet // chunks to pull, of those blocks and of others
	unhealthyAtPeer indexSet // those of missingChunks that the peer flags
	corruptChunks   indexSet // chunks that are corrupt here and healthy there
	filtered        int8     // chunks that were dropped because the peer flags them too
	isEqual         bool
}

// diff returns what the replica with the tree t must pull from a peer. It ignores chunks that neither tree lists.
func (t Tree) diff(peer Tree) treeDiff {
	d := treeDiff{isEqual: t == peer && t.Bad == 0}
	for b := range int8(MaxBlocks) {
		if !peer.Blocks.has(b) {
			continue
		}
		if t.Blocks.has(b) {
			d.compareBlock(t, peer, b)
		} else {
			// The chunks of a missing block are not filtered: an unhealthy one is
			// skipped when its turn comes.
			d.missingBlocks.add(b)
			d.missingChunks |= (peer.OK | peer.Bad).inBlock(b)
			d.unhealthyAtPeer |= peer.Bad.inBlock(b)
		}
	}
	return d
}

// compareBlock adds the chunks of a block that both trees list. What is healthy here is left alone.
func (d *treeDiff) compareBlock(t, peer Tree, block int8) {
	for i := block * ChunksPerBlock; i < (block+1)*ChunksPerBlock; i++ {
		isListedByPeer := peer.OK.has(i) || peer.Bad.has(i)
		if t.OK.has(i) || !isListedByPeer {
			continue
		}
		switch {
		case peer.Bad.has(i):
			d.filtered++
		case t.Bad.has(i):
			d.corruptChunks.add(i)
		default:
			d.missingChunks.add(i)
		}
	}
}
