package stateset

import (
	"math"
	"sync"
	"testing"
	"unsafe"

	"pgregory.net/rapid"
)

// gappy has memory that == does not look at: padding, and a blank field.
type gappy struct {
	a uint8
	b uint32
	_ uint8
	c [3]struct {
		d uint16
		e int8
	}
	f bool
}

// Equal states have equal hashes, whatever their padding and blank fields hold. Changing any field
// changes the hash.
func TestHashFollowsEquality(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var x gappy
		memory := unsafe.Slice((*byte)(unsafe.Pointer(&x)), unsafe.Sizeof(x))
		copy(memory, rapid.SliceOfN(rapid.Byte(), len(memory), len(memory)).Draw(t, "memory"))
		x.f = rapid.Bool().Draw(t, "f") // not every byte is a bool
		var clean gappy
		clean.a = x.a
		clean.b = x.b
		clean.f = x.f
		for i, c := range x.c {
			clean.c[i].d = c.d
			clean.c[i].e = c.e
		}
		h := NewHasher[gappy]()
		if x != clean {
			t.Fatalf("the state %v differs from its copy %v, want them equal", x, clean)
		}
		got := h.Hash(&x)
		if want := h.Hash(&clean); got != want {
			t.Fatalf("the hash of %v with random padding is %x, want %x as with zero padding", x, got, want)
		}
		other := clean
		switch rapid.IntRange(0, 4).Draw(t, "field") {
		case 0:
			other.a++
		case 1:
			other.b += 1 << 24
		case 2:
			other.c[1].d++
		case 3:
			other.c[2].e--
		case 4:
			other.f = !other.f
		}
		if h.Hash(&other) == h.Hash(&clean) {
			t.Fatalf("%v and %v have the same hash, want different hashes", other, clean)
		}
	})
}

// Strings and floats are hashed as == compares them, not by their bytes in the state.
func TestHashOfUnusualStates(t *testing.T) {
	words := NewHasher[[2]string]()
	long := [2]string{"ab", "c"}
	short := [2]string{"a", "bc"}
	same := [2]string{string([]byte("ab")), string([]byte("c"))}
	if words.Hash(&long) == words.Hash(&short) {
		t.Errorf("%q and %q have the same hash, want different hashes", long, short)
	}
	got := words.Hash(&same)
	if want := words.Hash(&long); got != want {
		t.Errorf("a copy of %q has the hash %x, want %x as the original", long, got, want)
	}
	floats := NewHasher[float64]()
	zero := 0.0
	negative := math.Copysign(0, -1)
	if floats.Hash(&zero) != floats.Hash(&negative) {
		t.Error("0 and -0 are equal and have different hashes")
	}
}

// Every bit of a state changes its hash, whatever the state's length. That includes the bytes that the
// hash reads twice.
func TestHashOfEveryLength(t *testing.T) {
	for n := range 130 {
		b := make([]byte, n)
		seen := map[uint64]bool{hashBytes(b, 0): true}
		for i := range b {
			for bit := range 8 {
				b[i] = 1 << bit
				seen[hashBytes(b, 0)] = true
			}
			b[i] = 0
		}
		if len(seen) != 8*n+1 {
			t.Errorf("different states of %d bytes have %d different hashes, want %d", n, len(seen), 8*n+1)
		}
	}
}

// Different states get different numbers, even if they all have the same hash.
func TestNoHashMerges(t *testing.T) {
	const states, hash = 400, 0xfedcba9876543210
	f := New[[2]uint16]()
	for n := range states {
		s := [2]uint16{uint16(n), uint16(n % 7)}
		if got, known := f.Find(&s, hash, f.FirstSlot(hash)); known {
			t.Fatalf("the new state %d is found as state %d, want it unknown", n, got)
		}
		f.Add(&s, hash, f.FirstSlot(hash), nil)
	}
	for n := range states {
		s := [2]uint16{uint16(n), uint16(n % 7)}
		if got, known := f.Find(&s, hash, f.FirstSlot(hash)); !known || got != n {
			t.Fatalf("Find(state %d) = %d, %v, want %d, true", n, got, known, n)
		}
	}
}

// An index keeps all its entries when it grows, even those whose probing wrapped around or crossed into
// another thread's part.
func TestIndexGrows(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		nearEnd := rapid.Uint64Range(math.MaxUint64-9, math.MaxUint64)
		nearMiddle := rapid.Uint64Range(1<<63-9, 1<<63)
		hashes := rapid.SliceOfN(rapid.OneOf(rapid.Uint64(), nearEnd, nearMiddle), 1, 40).Draw(t, "hashes")
		parts := rapid.IntRange(1, 5).Draw(t, "parts")
		together := func(move func(i, n int)) {
			var all sync.WaitGroup
			for i := range parts {
				all.Go(func() { move(i, parts) })
			}
			all.Wait()
		}
		x := newIndex(2)
		for n, hash := range hashes {
			if x.needsGrowth(n) {
				x = x.grow(together)
			}
			x.put(x.firstSlot(hash), hash, n)
		}
		for n, hash := range hashes {
			found := false
			for i := x.firstSlot(hash); x.loadSlot(i) != 0; i = x.nextSlot(i) {
				m, same := decodeSlot(x.loadSlot(i), hash)
				found = found || same && m == n
			}
			if !found {
				t.Fatalf("number %d with the hash %x is not in the index, want it kept", n, hash)
			}
		}
	})
}

// Elements that were reserved together stay in one block. A copy of a list still sees its elements after
// the original has grown.
func TestList(t *testing.T) {
	var l List[int]
	var copies []List[int]
	var begin []int
	for n := range 3000 {
		l.ReserveContiguous(n%5 + 1)
		begin = append(begin, l.n)
		for range n%5 + 1 {
			*l.AddOne() = n
		}
		copies = append(copies, l)
	}
	for n, at := range begin {
		for _, old := range []List[int]{copies[n], l} {
			if got := old.Slice(at, n%5+1); got[0] != n || got[n%5] != n {
				t.Fatalf("the elements of reservation %d are %v, want each to be %d", n, got, n)
			}
		}
	}
}
