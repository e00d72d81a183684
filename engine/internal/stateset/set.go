// Package stateset stores the states of a search, numbered in the order in which they were added.
//
// A [Hasher] hashes a state, and a [Set] finds it by that hash. A [List] holds anything else that a search
// keeps for each state. The package knows no model: a state is any comparable value.
package stateset

// A Set holds states and their index. It compares states with ==, so a hash collision never merges two of them.
//
// A copy of a Set is a snapshot. Other goroutines may read it while one goroutine adds to the original.
//
// A lookup begins at a slot of the index: [Set.FirstSlot], or a later one that [Set.Prefetch] or [Set.Find] has
// returned. Such a slot is valid until [Set.Slots] changes.
type Set[S comparable] struct {
	states List[S]
	index  index
}

// A Successor describes a state that waits for its lookup. A set reads only the hash.
type Successor struct {
	Hash   uint64
	Parent uint32 // the number of the state from which it was reached
	Edge   uint32 // the number of that transition
}

// New returns an empty set.
func New[S comparable]() Set[S] { return Set[S]{index: newIndex(firstIndexBits)} }

// Len returns the number of states.
func (set *Set[S]) Len() int { return set.states.n }

// At returns state n. The caller must not change it.
func (set *Set[S]) At(n int) *S { return set.states.At(n) }

// Slots returns the size of the index.
func (set *Set[S]) Slots() int { return len(set.index.slots) }

// FirstSlot returns the slot at which the lookup of a hash begins.
func (set *Set[S]) FirstSlot(hash uint64) int { return set.index.firstSlot(hash) }

// Find looks for a state, probing from slot i. It returns the state's number and true, or the empty
// slot that ended the lookup and false.
func (set *Set[S]) Find(s *S, hash uint64, i int) (n int, known bool) {
	for ; ; i = set.index.nextSlot(i) {
		slot := set.index.loadSlot(i)
		if slot == 0 {
			return i, false
		}
		// A snapshot shares its index with the original, so a slot may name a state that is newer than the
		// snapshot. Such a slot counts as no match. The caller repeats the lookup when it adds its states.
		if n, same := decodeSlot(slot, hash); same && n < set.states.n && *set.states.At(n) == *s {
			return n, true
		}
	}
}

// Prefetch begins the lookups of a batch. For each successor it writes the first slot that is empty or matches the
// hash to slots, and the number of that slot's state, plus one, to numbers. It also loads those states into the
// processor's cache. The loads are independent and the loops short, so the processor overlaps them.
//
// The result has no meaning: the caller stores it to keep the loads from being optimized away.
func (set *Set[S]) Prefetch(batch []Successor, slots, numbers []uint32) byte {
	slots, numbers = slots[:len(batch)], numbers[:len(batch)]
	sum := set.index.prefetch(batch)
	for i := range batch {
		at, slot := set.index.findCandidate(set.index.firstSlot(batch[i].Hash), batch[i].Hash)
		slots[i] = uint32(at)
		numbers[i] = uint32(slot)
	}
	return sum + set.states.prefetch(numbers)
}

// Add stores a state whose lookup has ended at the given slot, and returns its number. If the index has to grow and
// together is not nil, Add lets together copy the n parts of the index in parallel.
func (set *Set[S]) Add(s *S, hash uint64, slot int, together func(work func(i, n int))) int {
	n := set.states.n
	if set.index.needsGrowth(n) {
		set.index = set.index.grow(together)
		slot = set.index.firstSlot(hash)
	}
	*set.states.AddOne() = *s
	set.index.put(slot, hash, n)
	return n
}

// Bytes returns the memory that the states and the index take.
func (set *Set[S]) Bytes() int64 { return set.states.Bytes() + set.index.sizeInBytes() }

// BytesToAdd returns the memory that adding one state would allocate. If the index has to grow, that includes the
// whole new index, because the old one is still needed meanwhile.
func (set *Set[S]) BytesToAdd() int64 {
	more := set.states.BytesToAdd(1)
	if set.index.needsGrowth(set.states.n) {
		more += 8 << set.index.nextSizeBits()
	}
	return more
}

// Free releases the memory for reuse. No snapshot may be read afterwards.
func (set *Set[S]) Free() {
	set.states.Free()
	set.index.free()
}
