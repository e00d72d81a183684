package engine

import (
	"slices"
	"strconv"
	"testing"

	"interleave/engine/internal/stateset"
	"interleave/engine/statespace"
)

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
	s := m.Space(m.Start(), statespace.Limits{Edges: true})
	a := s.Worker()
	b := s.Worker()
	for _, level := range [][3]int{{0, 1, 1}, {1, 2, 3}, {3, 4, 6}, {6, 8, 10}, {10, 12, 13}, {13, 14, 15}, {15, 16, 16}} {
		b.Expand(level[1], level[2])
		a.Expand(level[0], level[1])
		for _, w := range []statespace.Worker{a, b} {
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
		s := m.Space(m.Start(), statespace.Limits{States: limit})
		w := s.Worker()
		transitions := 0
		first := 0
		fits := true
		for fits {
			var totals statespace.Totals
			end := s.Len()
			w.Expand(first, end)
			first = end
			totals, fits = w.Commit()
			transitions += totals.Transitions
		}
		if s.Len() != limit {
			t.Fatalf("limit %d: the space has %d states, want %d", limit, s.Len(), limit)
		}
		if s.Full() != statespace.FullOfStates {
			t.Fatalf("limit %d: Full() = %q, want %q", limit, s.Full(), statespace.FullOfStates)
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
		s := m.Space(m.Start(), statespace.Limits{Bytes: limit, Edges: true})
		w := s.Worker()
		fits := true
		for first := 0; fits && first < s.Len(); {
			end := s.Len()
			w.Expand(first, end)
			first = end
			_, fits = w.Commit()
		}
		if s.Full() != statespace.FullOfMemory {
			t.Errorf("limit of %d bytes: Full() = %q, want %q", limit, s.Full(), statespace.FullOfMemory)
		}
		if s.Bytes() > limit {
			t.Errorf("the space takes %d bytes, want at most its limit of %d", s.Bytes(), limit)
		}
	}
}

// Targets works for a state without successors that comes just when a block of edges is full.
func TestEdgesFillABlock(t *testing.T) {
	const last = stateset.BlockSize/2 - 1
	arg := Each([]Arg{{Name: "x", Short: "0"}})
	m := Compile(Model[uint16]{Actions: []Action[uint16]{
		{Name: "up", Key: "u", Each: arg,
			Unless: func(s *uint16, _ At) Reason { return reasonIf(*s == last) },
			Do:     func(s *uint16, _ At, _ *Recorder) { *s++ }},
		{Name: "stay", Key: "s", Each: arg,
			Unless: func(s *uint16, _ At) Reason { return reasonIf(*s > 0) },
			Do:     func(*uint16, At, *Recorder) {}},
	}})
	s := m.Space(m.Start(), statespace.Limits{Edges: true})
	w := s.Worker()
	for n := 0; n < s.Len(); n++ {
		w.Expand(n, n+1)
		w.Commit()
	}
	edges := s.(*space[uint16]).edges
	if edges.Len() != stateset.BlockSize {
		t.Errorf("the edges take %d numbers, want exactly one block of %d", edges.Len(), stateset.BlockSize)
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
	const many = 2*stateset.BlockSize + 7
	var args []Arg
	for i := range many {
		args = append(args, Arg{Name: strconv.Itoa(i), Short: strconv.Itoa(i)})
	}
	m := Compile(Model[uint8]{Actions: []Action[uint8]{{
		Name: "up", Key: "u", Each: Each(args),
		Unless: func(s *uint8, _ At) Reason { return reasonIf(*s == 3) },
		Do:     func(s *uint8, _ At, _ *Recorder) { *s++ },
	}}})
	s := m.Space(m.Start(), statespace.Limits{Edges: true})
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
