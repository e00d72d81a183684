package stateset

import (
	"unsafe"

	"interleave/engine/internal/memory"
)

// BlockSize is the number of elements in a block of a [List].
const BlockSize = 1 << blockBits

const (
	blockBits  = 12
	firstBlock = 64 // the first block begins this small and doubles, since most searches are small
)

// A List is an append-only list that is stored in blocks. A copy of the list can still read
// its elements while the original grows.
type List[T any] struct {
	blocks [][]T
	n      int
}

// Len returns the position after the last element.
func (l *List[T]) Len() int { return l.n }

// At returns a pointer to element i.
func (l *List[T]) At(i int) *T { return &l.blocks[i>>blockBits][i&(BlockSize-1)] }

// prefetch reads elements to bring them into the processor's cache. numbers holds their positions
// plus one; zeros and positions past the end are skipped. sum has no meaning: the caller stores it
// to keep the reads from being optimized away.
func (l *List[T]) prefetch(numbers []uint32) (sum byte) {
	blocks := l.blocks
	end := uint(l.n)
	for _, number := range numbers {
		if n := uint(number) - 1; n < end {
			sum += *(*byte)(unsafe.Pointer(&blocks[n>>blockBits][n&(BlockSize-1)]))
		}
	}
	return sum
}

// AddOne appends an element and returns a pointer to it.
func (l *List[T]) AddOne() *T { return &l.Add(1)[0] }

// Add appends count ≥ 1 elements and returns them. If count > 1, call ReserveContiguous first.
func (l *List[T]) Add(count int) []T {
	if last := l.n >> blockBits; last == len(l.blocks) || l.n&(BlockSize-1)+count > len(l.blocks[last]) {
		l.grow(count)
	}
	l.n += count
	return l.Slice(l.n-count, count)
}

// ReserveContiguous ensures that the next count elements will be adjacent in memory. If they do not
// fit into the current block, it skips the rest of that block.
func (l *List[T]) ReserveContiguous(count int) {
	if l.n&(BlockSize-1)+count > BlockSize {
		l.n = (l.n + BlockSize - 1) &^ (BlockSize - 1)
	}
}

// Slice returns count elements from position i on. They must have been added in one call.
func (l *List[T]) Slice(i, count int) []T {
	at := i & (BlockSize - 1)
	return l.blocks[i>>blockBits][at : at+count : at+count]
}

// sizeToAllocate returns the size, in elements, of the allocation that adding count elements needs.
// It returns 0 if they fit.
func (l *List[T]) sizeToAllocate(count int) int {
	last := l.n >> blockBits
	end := l.n&(BlockSize-1) + count
	switch {
	case count > BlockSize: // several blocks in one allocation
		return (count + BlockSize - 1) &^ (BlockSize - 1)
	case last == len(l.blocks) && last > 0:
		return BlockSize
	case last == len(l.blocks):
		return max(firstBlock, end)
	case end <= len(l.blocks[last]):
		return 0
	}
	return min(BlockSize, max(2*len(l.blocks[last]), end)) // the first block doubles
}

func (l *List[T]) grow(count int) {
	block := memory.Make[T](l.sizeToAllocate(count))
	if l.n>>blockBits < len(l.blocks) {
		copy(block, l.blocks[0])
		l.blocks = [][]T{block} // copies of the list keep the old block
		return
	}
	for ; len(block) > BlockSize; block = block[BlockSize:] {
		l.blocks = append(l.blocks, block[:BlockSize]) // Slice may read on into the spare capacity
	}
	l.blocks = append(l.blocks, block)
}

// Free releases the blocks for reuse.
func (l *List[T]) Free() {
	for _, block := range l.blocks {
		memory.Free(block)
	}
	*l = List[T]{}
}

// Bytes returns the memory that the list takes.
func (l *List[T]) Bytes() int64 {
	if len(l.blocks) == 0 {
		return 0
	}
	return l.bytesForElements((len(l.blocks)-1)*BlockSize + len(l.blocks[len(l.blocks)-1]))
}

// BytesToAdd returns the memory that adding count elements would allocate.
func (l *List[T]) BytesToAdd(count int) int64 { return l.bytesForElements(l.sizeToAllocate(count)) }

func (l *List[T]) bytesForElements(elements int) int64 {
	var t T
	return int64(elements) * int64(unsafe.Sizeof(t))
}
