package datanode

import "fmt"

// These limits fit the largest container of any scenario.
const (
	ChunksPerBlock = 2
	MaxBlocks      = 3
	MaxChunks      = MaxBlocks * ChunksPerBlock
)

// A Layout describes the blocks and chunks that the commits of a container have written. Chunks are
// numbered through all blocks in the order of their commits. Chunk c of block b has the number
// b·ChunksPerBlock + c.
type Layout struct {
	Blocks    int8
	First     int8 // number of the first commit
	PerCommit int8 // chunks that one commit wrote
}

// StandardLayout returns the layout of the reproduction of HDDS-16810: two blocks of two chunks, with
// the commits 1 to 4.
func StandardLayout() Layout { return Layout{Blocks: 2, First: 1, PerCommit: 1} }

// SuiteLayout returns the layout of TestContainerReconciliationWithMockDatanodes: three blocks, each
// committed once, at 0, 1 and 2.
func SuiteLayout() Layout { return Layout{Blocks: 3, First: 0, PerCommit: ChunksPerBlock} }

// Chunks returns the number of chunks in all blocks.
func (l Layout) Chunks() int8 { return l.Blocks * ChunksPerBlock }

// Commit returns the number of the commit that wrote a chunk.
func (l Layout) Commit(chunk int8) int8 { return l.First + chunk/l.PerCommit }

// Last returns the number of the last commit.
func (l Layout) Last() int8 { return l.Commit(l.Chunks() - 1) }

// Commits returns the number of commits.
func (l Layout) Commits() int8 { return l.Last() - l.First + 1 }

// Committed returns the BCSID of a complete block: the number of the commit that wrote its last chunk.
func (l Layout) Committed(block int8) int8 {
	return l.Commit(block*ChunksPerBlock + ChunksPerBlock - 1)
}

// Through returns how many chunks were written by a commit and those before it.
func (l Layout) Through(commit int8) int8 {
	return max(0, min(l.Chunks(), (commit-l.First+1)*l.PerCommit))
}

// ChunkName returns the name of a chunk, such as "b0c1".
func ChunkName(chunk int8) string {
	return fmt.Sprintf("b%dc%d", chunk/ChunksPerBlock, chunk%ChunksPerBlock)
}

// ChunkNumber returns the number by which readers know a chunk. It counts through all blocks from
// 1, so in the [StandardLayout] it is the number of the chunk's commit.
func ChunkNumber(chunk int8) int { return int(chunk) + 1 }

// BlockName returns the name of a block, such as "b0".
func BlockName(block int8) string { return fmt.Sprintf("b%d", block) }

// A Chunk is the state of one chunk on a replica.
type Chunk int8

// The states of a chunk on a replica. In every state but ChunkAbsent, the metadata of the block lists the chunk.
const (
	ChunkAbsent  Chunk = iota
	ChunkGood          // on disk as it was written
	ChunkCorrupt       // on disk, other bytes
	ChunkMissing       // the file of the block ends before it
	ChunkGone          // the file of the block is not there at all
)

var chunkNames = [...]string{"absent", "good", "corrupt", "missing", "missing"}

func (c Chunk) String() string { return chunkNames[c] }

// InMetadata reports whether the metadata of the block has the chunk.
func (c Chunk) InMetadata() bool { return c != ChunkAbsent }

// indexSet is a set of chunks or of blocks, with one bit for each.
type indexSet uint8

func (s indexSet) has(i int8) bool { return s&(1<<i) != 0 }
func (s *indexSet) add(i int8)     { *s |= 1 << i }
func (s *indexSet) remove(i int8)  { *s &^= 1 << i }

// lowest returns the lowest member, or -1.
func (s indexSet) lowest() int8 {
	for i := range int8(MaxChunks) {
		if s.has(i) {
			return i
		}
	}
	return -1
}

// inBlock returns the chunks of s that belong to the block.
func (s indexSet) inBlock(block int8) indexSet {
	const whole = indexSet(1<<ChunksPerBlock - 1)
	return s & (whole << (block * ChunksPerBlock))
}
