package engine

import (
	"unsafe"

	"interleave/engine/internal/memory"
)

// Blocks of a list have 1<<blockBits elements. The first one begins small and doubles, since most
// spaces are small.
const (
	blockBits  = 12
	blockSize  = 1 << blockBits
	firstBlock = 64
)

// A blockList is an append-only list that is stored in blocks. A copy of the list can still read
// its elements while the original grows.
type blockList[T any] struct {
	blocks [][]T
	n      int
}

// at returns a pointer to element i.
func (l *blockList[T]) at(i int) *T { return &l.blocks[i>>blockBits][i&(blockSize-1)] }

// prefetch reads elements to bring them into the processor's cache. numbers holds their positions
// plus one; zeros and positions past the end are skipped. sum has no meaning: the caller stores it
// to keep the reads from being optimized away.
func (l *blockList[T]) prefetch(numbers []uint32) (sum byte) {
	blocks := l.blocks
	end := uint(l.n)
	for _, number := range numbers {
		if n := uint(number) - 1; n < end {
			sum += *(*byte)(unsafe.Pointer(&blocks[n>>blockBits][n&(blockSize-1)]))
		}
	}
	return sum
}

// addOne appends an element and returns a pointer to it.
func (l *blockList[T]) addOne() *T { return &l.add(1)[0] }

// add appends count ≥ 1 elements and returns them. If count > 1, call reserveContiguous first.
func (l *blockList[T]) add(count int) []T {
	if last := l.n >> blockBits; last == len(l.blocks) || l.n&(blockSize-1)+count > len(l.blocks[last]) {
		l.grow(count)
	}
	l.n += count
	return l.slice(l.n-count, count)
}

// reserveContiguous ensures that the next count elements will be adjacent in memory. If they do not
// fit into the current block, it skips the rest of that block.
func (l *blockList[T]) reserveContiguous(count int) {
	if l.n&(blockSize-1)+count > blockSize {
		l.n = (l.n + blockSize - 1) &^ (blockSize - 1)
	}
}

// slice returns count elements from position i on. They must have been added in one call.
func (l *blockList[T]) slice(i, count int) []T {
	at := i & (blockSize - 1)
	return l.blocks[i>>blockBits][at : at+count : at+count]
}

// sizeToAllocate returns the size, in elements, of the allocation that adding count elements needs.
// It returns 0 if they fit.
func (l *blockList[T]) sizeToAllocate(count int) int {
	last := l.n >> blockBits
	end := l.n&(blockSize-1) + count
	switch {
	case count > blockSize: // several blocks in one allocation
		return (count + blockSize - 1) &^ (blockSize - 1)
	case last == len(l.blocks) && last > 0:
		return blockSize
	case last == len(l.blocks):
		return max(firstBlock, end)
	case end <= len(l.blocks[last]):
		return 0
	}
	return min(blockSize, max(2*len(l.blocks[last]), end)) // the first block doubles
}

func (l *blockList[T]) grow(count int) {
	block := memory.Make[T](l.sizeToAllocate(count))
	if l.n>>blockBits < len(l.blocks) {
		copy(block, l.blocks[0])
		l.blocks = [][]T{block} // copies of the list keep the old block
		return
	}
	for ; len(block) > blockSize; block = block[blockSize:] {
		l.blocks = append(l.blocks, block[:blockSize]) // slice may read on into the spare capacity
	}
	l.blocks = append(l.blocks, block)
}

// free releases the blocks for reuse.
func (l *blockList[T]) free() {
	for _, block := range l.blocks {
		memory.Free(block)
	}
	*l = blockList[T]{}
}

func (l *blockList[T]) sizeInBytes() int64 {
	if len(l.blocks) == 0 {
		return 0
	}
	return l.bytesForElements((len(l.blocks)-1)*blockSize + len(l.blocks[len(l.blocks)-1]))
}

func (l *blockList[T]) bytesForElements(elements int) int64 {
	var t T
	return int64(elements) * int64(unsafe.Sizeof(t))
}
