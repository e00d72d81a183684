//go:build long

package hdds17579

import (
	"testing"

	"interleave/engine/ozone/raft"
	"interleave/engine/statespace"
)

// every looks at each state of a setup, in the order of a breadth-first search.
func every(t *testing.T, words string, look func(n int, s *state)) statespace.Space {
	t.Helper()
	s := Scenario()
	setup, err := s.Setup(words)
	if err != nil {
		t.Fatal(err)
	}
	m := s.Build(setup)
	space := m.Space(m.Start(), statespace.Limits{})
	w := space.Worker()
	for space.Expanded() < space.Len() {
		first := space.Expanded()
		w.Expand(first, min(first+256, space.Len()))
		if _, ok := w.Commit(); !ok {
			t.Fatalf("%s: the space is full", words)
		}
	}
	for n := range space.Len() {
		st := space.State(n).(state)
		look(n, &st)
	}
	return space
}

// length is how many events a shortest path to some state takes; -1: there is
// none.
func length(t *testing.T, words string, is func(*state) bool) int {
	t.Helper()
	first := -1
	space := every(t, words, func(n int, s *state) {
		if first < 0 && is(s) {
			first = n
		}
	})
	events := 0
	for first > 0 {
		first, _ = space.Parent(first)
		events++
	}
	return events + first
}

// A read that arrives at a leader is never stale if its read index is a transaction. At a follower such a
// read can be stale, because a CONF entry that arrives while the read waits lets it pass.
func TestLargeTransactionIndex(t *testing.T) {
	of := func(leader bool) func(*state) bool {
		return func(s *state) bool {
			r := &s.client.read
			if r.phase != awaitsReadIndex || r.arrivedAtLeader != leader || s.ring[r.om].At(r.readIndex).Conf() {
				return false
			}
			o, n := s.omAndLog(r.om)
			return r.owedThrough > o.Executed && o.Level(n, false) >= r.readIndex
		}
	}
	const read = "option=linearizable reads=linearizable before=1"
	if got := length(t, read, of(true)); got != -1 {
		t.Errorf("a read on a leader can be stale with a transaction for its index, after %d events, want never", got)
	}
	if got := length(t, read+" third=full after=0", of(false)); got != 12 {
		t.Errorf("a read on a follower can be stale with a transaction for its index after %d events, want 12", got)
	}
}

// A ready leader can be behind by as many transactions as there are permits, or by the whole backlog if that
// is smaller, but never by more.
func TestLargeBound(t *testing.T) {
	for permits, want := range map[string]int{"1": 1, "2": 2, "3": 3, "10": 5} {
		words := "oms=1 prefill=5 reads=none permits=" + permits
		setup, err := Scenario().Setup(words)
		if err != nil {
			t.Fatal(err)
		}
		m := newModel(setup)
		most := 0
		every(t, words, func(_ int, s *state) {
			if o, n := s.omAndLog(om1); m.mayStartService(s, om1) {
				most = max(most, n.Between(o.Executed, n.StartIndex()))
			}
		})
		if most != want {
			t.Errorf("%s permits: a ready leader is up to %d behind, want %d", permits, most, want)
		}
	}
}

// With the patch, a leader's applied index is of its own term exactly when the startup entry has been handed
// out and every write of earlier terms is flushed. Without the rule of HDDS-10546, an index of the leader's
// term still implies those two conditions, but the converse no longer holds.
func TestLargeExactlyWhen(t *testing.T) {
	for words, want := range map[string][2]bool{
		"om*=term-check reads=none":                  {true, true},
		"om*=term-check reads=none first=full":       {true, true},
		"om*=term-check om*-index=none reads=none":   {true, false},
		"oms=1 crash=on om1=term-check prefill=3":    {true, true},
		"om*=term-check terms=3 before=0 reads=none": {true, true},
	} {
		got := [2]bool{true, true}
		leaders := 0
		every(t, words, func(_ int, s *state) {
			for x := range int8(2) {
				o, n := s.omAndLog(x)
				if n.Role != raft.Leader {
					continue
				}
				leaders++
				current := n.At(o.Applied).Term == n.Term
				flushed := o.Handed >= n.StartIndex() && o.Flushed >= n.Transaction(n.StartIndex())
				got[0] = got[0] && (!current || flushed)
				got[1] = got[1] && (!flushed || current)
			}
		})
		if got != want || leaders == 0 {
			t.Errorf("%s: of its term only when all of earlier terms is flushed, and always then: %v over %d leaders, want %v", words, got, leaders, want)
		}
	}
}
