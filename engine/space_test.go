package engine

import (
	"math"
	"slices"
	"strconv"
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
		h := newHasher[gappy]()
		if x != clean {
			t.Fatalf("the state %v differs from its copy %v, want them equal", x, clean)
		}
		got := h.hashState(&x)
		if want := h.hashState(&clean); got != want {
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
		if h.hashState(&other) == h.hashState(&clean) {
			t.Fatalf("%v and %v have the same hash, want different hashes", other, clean)
		}
	})
}

// Strings and floats are hashed as == compares them, not by their bytes in the state.
func TestHashOfUnusualStates(t *testing.T) {
	words := newHasher[[2]string]()
	long := [2]string{"ab", "c"}
	short := [2]string{"a", "bc"}
	same := [2]string{string([]byte("ab")), string([]byte("c"))}
	if words.hashState(&long) == words.hashState(&short) {
		t.Errorf("%q and %q have the same hash, want different hashes", long, short)
	}
	got := words.hashState(&same)
	if want := words.hashState(&long); got != want {
		t.Errorf("a copy of %q has the hash %x, want %x as the original", long, got, want)
	}
	floats := newHasher[float64]()
	zero := 0.0
	negative := math.Copysign(0, -1)
	if floats.hashState(&zero) != floats.hashState(&negative) {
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
	f := stateSet[[2]uint16]{index: newIndex(firstIndexBits)}
	for n := range states {
		s := [2]uint16{uint16(n), uint16(n % 7)}
		if got, known := f.find(&s, hash, f.index.firstSlot(hash)); known {
			t.Fatalf("the new state %d is found as state %d, want it unknown", n, got)
		}
		if f.index.needsGrowth(n) {
			f.index = f.index.grow(nil)
		}
		*f.states.addOne() = s
		f.index.put(f.index.firstSlot(hash), hash, n)
	}
	for n := range states {
		s := [2]uint16{uint16(n), uint16(n % 7)}
		if got, known := f.find(&s, hash, f.index.firstSlot(hash)); !known || got != n {
			t.Fatalf("find(state %d) = %d, %v, want %d, true", n, got, known, n)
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
	var l blockList[int]
	var copies []blockList[int]
	var begin []int
	for n := range 3000 {
		l.reserveContiguous(n%5 + 1)
		begin = append(begin, l.n)
		for range n%5 + 1 {
			*l.addOne() = n
		}
		copies = append(copies, l)
	}
	for n, at := range begin {
		for _, old := range []blockList[int]{copies[n], l} {
			if got := old.slice(at, n%5+1); got[0] != n || got[n%5] != n {
				t.Fatalf("the elements of reservation %d are %v, want each to be %d", n, got, n)
			}
		}
	}
}

// counter is a model that counts two numbers up.
func counter(most uint8) Machine {
	args := []Arg{{Name: "x", Short: "0", N: 0}, {Name: "y", Short: "1", N: 1}}
	return Compile(Model[[2]uint8]{
		Actions: []Action[[2]uint8]{{Name: "up", Key: "u", Each: Each(args), Label: "{0} goes up",
			Unless: func(s *[2]uint8, at At) Reason {
				if s[at[0]] == most {
					return Because("it is at {0}", int(most))
				}
				return Reason{}
			},
			Do: func(s *[2]uint8, at At, _ *Recorder) { s[at[0]]++ }}},
		Properties: []Property[[2]uint8]{Always("apart", "", func(s *[2]uint8) Reason {
			if s[0] == s[1] && s[0] > 1 {
				return Because("both are {0}", int(s[0]))
			}
			return Reason{}
		})},
	})
}

// TestSpace walks a space by hand: two workers that look at the same time, and
// commit in order.
func TestSpace(t *testing.T) {
	m := counter(3)
	s := m.Space(m.Start(), Limits{Edges: true})
	a := s.Worker()
	b := s.Worker()
	for _, level := range [][3]int{{0, 1, 1}, {1, 2, 3}, {3, 4, 6}, {6, 8, 10}, {10, 12, 13}, {13, 14, 15}, {15, 16, 16}} {
		b.Expand(level[1], level[2])
		a.Expand(level[0], level[1])
		for _, w := range []Worker{a, b} {
			if _, fits := w.Commit(); !fits {
				t.Fatal("there is no limit, and it is full")
			}
		}
	}
	if s.Len() != 16 || s.Expanded() != 16 {
		t.Fatalf("%d states, %d expanded, want 16", s.Len(), s.Expanded())
	}
	want := []State{[2]uint8{0, 0}, [2]uint8{1, 0}, [2]uint8{0, 1}, [2]uint8{2, 0}, [2]uint8{1, 1}, [2]uint8{0, 2}}
	for n, state := range want {
		if got := s.State(n); got != state {
			t.Errorf("State(%d) = %v, want %v", n, got, state)
		}
		if got, found := s.Find(state); !found || got != n {
			t.Errorf("Find(%v) = %d, %v, want %d, true", state, got, found, n)
		}
	}
	if parent, event := s.Parent(4); parent != 1 || event != 1 { // [1 1] from [1 0] by y
		t.Errorf("Parent(4) = state %d, event %d, want state 1, event 1", parent, event)
	}
	if got := s.Targets(1); !slices.Equal(got, []uint32{3, 4}) {
		t.Errorf("Targets(1) = %v, want [3 4]", got)
	}
	if got := s.Enabled(9, nil); !slices.Equal(got, []int{0}) { // [0 3]
		t.Errorf("the events enabled in %v are %v, want [0]", s.State(9), got)
	}
}

// A space stops at exactly its limit of states, and counts only the transitions of the states that it
// has expanded.
func TestSpaceIsFull(t *testing.T) {
	m := counter(200)
	for limit := 1; limit < 600; limit += 1 + limit/16 {
		s := m.Space(m.Start(), Limits{States: limit})
		w := s.Worker()
		transitions := 0
		first := 0
		fits := true
		for fits {
			var totals Totals
			end := s.Len()
			w.Expand(first, end)
			first = end
			totals, fits = w.Commit()
			transitions += totals.Transitions
		}
		if s.Len() != limit {
			t.Fatalf("limit %d: the space has %d states, want %d", limit, s.Len(), limit)
		}
		if s.Full() != FullOfStates {
			t.Fatalf("limit %d: Full() = %q, want %q", limit, s.Full(), FullOfStates)
		}
		if want := 2 * s.Expanded(); transitions != want {
			t.Fatalf("limit %d: %d transitions were counted, want %d, two for each expanded state", limit, transitions, want)
		}
	}
}

// A space stops before it exceeds its memory limit.
func TestSpaceKeepsItsMemory(t *testing.T) {
	m := counter(255)
	for _, limit := range []int64{100_000, 300_000, 600_000} {
		s := m.Space(m.Start(), Limits{Bytes: limit, Edges: true})
		w := s.Worker()
		fits := true
		for first := 0; fits && first < s.Len(); {
			end := s.Len()
			w.Expand(first, end)
			first = end
			_, fits = w.Commit()
		}
		if s.Full() != FullOfMemory {
			t.Errorf("limit of %d bytes: Full() = %q, want %q", limit, s.Full(), FullOfMemory)
		}
		if s.Bytes() > limit {
			t.Errorf("the space takes %d bytes, want at most its limit of %d", s.Bytes(), limit)
		}
	}
}

// Targets works for a state without successors that comes just when a block of edges is full.
func TestEdgesFillABlock(t *testing.T) {
	const last = blockSize/2 - 1
	arg := Each([]Arg{{Name: "x", Short: "0"}})
	m := Compile(Model[uint16]{Actions: []Action[uint16]{
		{Name: "up", Key: "u", Each: arg,
			Unless: func(s *uint16, _ At) Reason { return reasonIf(*s == last) },
			Do:     func(s *uint16, _ At, _ *Recorder) { *s++ }},
		{Name: "stay", Key: "s", Each: arg,
			Unless: func(s *uint16, _ At) Reason { return reasonIf(*s > 0) },
			Do:     func(*uint16, At, *Recorder) {}},
	}})
	s := m.Space(m.Start(), Limits{Edges: true})
	w := s.Worker()
	for n := 0; n < s.Len(); n++ {
		w.Expand(n, n+1)
		w.Commit()
	}
	edges := s.(*space[uint16]).edges
	if edges.n != blockSize {
		t.Errorf("the edges take %d numbers, want exactly one block of %d", edges.n, blockSize)
	}
	if got := s.Targets(last); len(got) != 0 {
		t.Errorf("the last state leads to %v, want no state", got)
	}
	if got := s.Targets(0); len(got) != 2 {
		t.Errorf("the first state leads to %v, want two states", got)
	}
}

func reasonIf(blocked bool) Reason {
	if blocked {
		return Because("no")
	}
	return Reason{}
}

// A state can have more successors than fit into one block of edges.
func TestManyEvents(t *testing.T) {
	const many = 2*blockSize + 7
	var args []Arg
	for i := range many {
		args = append(args, Arg{Name: strconv.Itoa(i), Short: strconv.Itoa(i)})
	}
	m := Compile(Model[uint8]{Actions: []Action[uint8]{{
		Name: "up", Key: "u", Each: Each(args),
		Unless: func(s *uint8, _ At) Reason { return reasonIf(*s == 3) },
		Do:     func(s *uint8, _ At, _ *Recorder) { *s++ },
	}}})
	s := m.Space(m.Start(), Limits{Edges: true})
	w := s.Worker()
	for n := 0; n < s.Len(); n++ {
		w.Expand(n, n+1)
		w.Commit()
	}
	for n, want := range []int{many, many, many, 0} {
		to := s.Targets(n)
		if len(to) != want {
			t.Errorf("state %d leads to %d states, want %d", n, len(to), want)
			continue
		}
		if want > 0 && to[want-1] != uint32(n+1) {
			t.Errorf("the last edge of state %d leads to state %d, want %d", n, to[want-1], n+1)
		}
	}
}
