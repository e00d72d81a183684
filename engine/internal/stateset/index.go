package stateset

import (
	"sync/atomic"

	"interleave/engine/internal/memory"
)

// An index maps hashes to state numbers, by open addressing with linear probing. A slot holds the
// upper half of a hash and the state's number plus one; 0 is empty. A match is only a candidate, so
// the caller must compare the states.
//
// One goroutine may put while others read.
type index struct {
	slots []uint64
	shift uint // hash>>shift is the first slot to probe
}

const (
	firstIndexBits = 8
	largeIndexBits = 20 // a smaller index (under 8 MiB) grows fourfold, others double
)

func newIndex(bits uint) index { return index{memory.Make[uint64](1 << bits), 64 - bits} }

func (ix *index) free() {
	memory.Free(ix.slots)
	*ix = index{}
}

func (ix *index) sizeInBytes() int64 { return int64(len(ix.slots)) * 8 }

// firstSlot returns the slot at which probing for a hash begins.
func (ix *index) firstSlot(hash uint64) int { return int(hash >> ix.shift) }

// nextSlot returns the slot after i, wrapping around at the end.
func (ix *index) nextSlot(i int) int { return (i + 1) & (len(ix.slots) - 1) }

func (ix *index) loadSlot(i int) uint64 { return atomic.LoadUint64(&ix.slots[i]) }

// prefetch reads the slot at which the lookup of each hash in batch will begin, to bring it into the
// processor's cache. sum has no meaning: the caller stores it to keep the reads from being optimized
// away.
func (ix *index) prefetch(batch []Successor) (sum byte) {
	// Local copies can stay in registers during the loop.
	slots := ix.slots
	shift := ix.shift & 63
	for i := range batch {
		sum += byte(atomic.LoadUint64(&slots[batch[i].Hash>>shift]))
	}
	return sum
}

// decodeSlot returns the state number stored in slot, and whether slot has the upper half of hash.
// Only that half is stored, so the state may still be another one.
func decodeSlot(slot, hash uint64) (n int, same bool) {
	return int(slot&(1<<32-1)) - 1, slot>>32 == hash>>32
}

// findCandidate returns the position and the content of the first slot, from position i on, that is
// empty or has the upper half of hash.
func (ix *index) findCandidate(i int, hash uint64) (at int, slot uint64) {
	for slot = ix.loadSlot(i); slot != 0 && slot>>32 != hash>>32; slot = ix.loadSlot(i) {
		i = ix.nextSlot(i)
	}
	return i, slot
}

// put stores state number n, with the upper half of its hash, in the first empty slot from position
// i on.
func (ix *index) put(i int, hash uint64, n int) {
	for ix.slots[i] != 0 {
		i = ix.nextSlot(i)
	}
	storeSlot(&ix.slots[i], hash&^(1<<32-1)|uint64(n+1))
}

// needsGrowth reports whether an index with n entries must grow before it takes another one.
func (ix *index) needsGrowth(n int) bool { return (n+1)*3 > len(ix.slots)*2 }

// nextSizeBits returns the base-2 logarithm of the size to grow to.
func (ix *index) nextSizeBits() uint {
	bits := 64 - ix.shift
	if bits < largeIndexBits {
		return bits + 2
	}
	return bits + 1
}

// grow returns a larger index with the same entries. It copies parts of the index in parallel if
// the function together is not nil. The parts end at empty slots, so their entries cannot collide.
func (ix *index) grow(together func(work func(i, n int))) index {
	y := newIndex(ix.nextSizeBits())
	move := func(i, n int) {
		y.copySlots(ix, ix.nextEmptySlot(i*len(ix.slots)/n), ix.nextEmptySlot((i+1)*len(ix.slots)/n))
	}
	if together == nil {
		move(0, 1)
	} else {
		together(move)
	}
	return y
}

// nextEmptySlot returns the position of the first empty slot from i on. It wraps around at the end,
// but keeps counting, so the result may be len(ix.slots) or more.
func (ix *index) nextEmptySlot(i int) int {
	for ix.slots[i&(len(ix.slots)-1)] != 0 {
		i++
	}
	return i
}

// copySlots inserts into ix the entries of the smaller index at the positions [from, to), which wrap
// around at its end. It collects the full slots first, because a mispredicted branch costs more
// than a copy.
func (ix *index) copySlots(smaller *index, from, to int) {
	var full [256]uint64
	for ; from < to; from += len(full) {
		n := 0
		for at := from; at < min(from+len(full), to); at++ {
			full[n] = smaller.slots[at&(len(smaller.slots)-1)]
			more := 1
			if full[n] == 0 {
				more = 0
			}
			n += more
		}
		for _, slot := range full[:n] {
			i := ix.firstSlot(slot)
			for ix.slots[i] != 0 {
				i = ix.nextSlot(i)
			}
			ix.slots[i] = slot
		}
	}
}
