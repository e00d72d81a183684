package explore

import (
	"context"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/compare"
)

// On small random graphs, PointOfNoReturn agrees with brute force about the last step from which the
// violation can be avoided. The schedule that it returns does avoid the violation.
func TestPointOfNoReturn(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := drawn(t)
		b := bruteForce(m)
		var run engine.Schedule
		for range rapid.IntRange(0, 8).Draw(t, "events") {
			e := m.Events()[rapid.SampledFrom(b.events).Draw(t, "event")].Event
			run = append(run, e)
		}
		trace := engine.Replay(m, run)
		broken := compare.Breaks(trace, "")
		if broken < 0 {
			broken = len(run) + 1
		}
		turn := PointOfNoReturn(context.Background(), trace, broken, "always", Options{Threads: 1})
		want := broken - 1
		for ; want >= 0 && !b.goesWell(trace, want); want-- {
		}
		if turn.Failure != nil {
			t.Fatalf("PointOfNoReturn(%v): Failure = %v, want none", run, turn.Failure)
		}
		if turn.Undecided != nil {
			t.Fatalf("PointOfNoReturn(%v): Undecided = %v, want nil", run, turn.Undecided)
		}
		if turn.Step != want {
			t.Fatalf("PointOfNoReturn(%v), violated at step %d: Step = %d, want %d as by brute force", run, broken, turn.Step, want)
		}
		if want >= 0 {
			b.well(t, trace, turn)
		}
	})
}

// goesWell looks at all ways on from a step: with what was met, to where they can stay.
func (b *brute) goesWell(trace engine.Trace, step int) bool {
	type place struct {
		n   int
		met bool
	}
	start := place{b.number[trace.Steps[step].State], trace.Steps[step].Verdicts[1].Outcome == engine.Reached}
	seen := map[place]bool{}
	good := false
	var visit func(place)
	visit = func(p place) {
		p.met = p.met || !b.broken[p.n][1]
		if b.broken[p.n][0] || seen[p] {
			return
		}
		seen[p] = true
		good = good || p.met && b.fair(b.mutual(p.n))
		for _, e := range b.edges[p.n] {
			visit(place{int(e.to), p.met})
		}
	}
	visit(start)
	return good
}

// mutual are the states that a state leads to and that lead back to it, none of them broken.
func (b *brute) mutual(n int) map[int]bool {
	part := map[int]bool{n: true}
	for m := range b.unbroken(n) {
		if b.unbroken(m)[n] {
			part[m] = true
		}
	}
	return part
}

// unbroken are the states that a state leads to without breaking the first property.
func (b *brute) unbroken(from int) map[int]bool {
	seen := map[int]bool{}
	for queue := []int{from}; len(queue) > 0; queue = queue[1:] {
		for _, e := range b.edges[queue[0]] {
			if to := int(e.to); !seen[to] && !b.broken[to][0] {
				seen[to] = true
				queue = append(queue, to)
			}
		}
	}
	return seen
}

// well holds that a way goes well up to where it can stay.
func (b *brute) well(t reporter, trace engine.Trace, turn Turn) {
	t.Helper()
	n := b.number[trace.Steps[turn.Step].State]
	met := trace.Steps[turn.Step].Verdicts[1].Outcome == engine.Reached || !b.broken[n][1]
	for _, e := range turn.Schedule {
		event, _ := b.machine.Find(string(e))
		next, _, reason := b.machine.Step(b.states[n], event)
		if reason != "" {
			t.Errorf("on the way, %s does not happen: %s", e, reason)
		}
		n = b.number[next]
		met = met || !b.broken[n][1]
		if b.broken[n][0] {
			t.Errorf("the schedule %v violates the property after %s, want no violation", turn.Schedule, e)
		}
	}
	if !met || !b.fair(b.mutual(n)) {
		t.Errorf("the way %v ends where it has met what is open: %v, and cannot stay", turn.Schedule, met)
	}
}

// If the limit on states is too low, PointOfNoReturn names no step and lists the steps as undecided.
func TestTurnIsCut(t *testing.T) {
	m := chain(20)
	trace := engine.Replay(m, engine.Schedule{"e0:x", "e0:x"})
	turn := PointOfNoReturn(context.Background(), trace, 2, "always", Options{MaxStates: 3, Threads: 1})
	if turn.Step != -1 {
		t.Errorf("with 3 states: Step = %d, want -1", turn.Step)
	}
	if len(turn.Undecided) != 2 {
		t.Errorf("with 3 states: Undecided = %v, want two steps", turn.Undecided)
	}
	if turn.Bound != BoundStates {
		t.Errorf("with 3 states: Bound = %q, want %q", turn.Bound, BoundStates)
	}

	turn = PointOfNoReturn(context.Background(), trace, 2, "always", Options{Threads: 1})
	if turn.Step != 1 {
		t.Errorf("without a limit: Step = %d, want 1", turn.Step)
	}
	if turn.Undecided != nil {
		t.Errorf("without a limit: Undecided = %v, want nil", turn.Undecided)
	}
	if len(turn.Schedule) != 18 {
		t.Errorf("without a limit: the schedule has %d events, want 18", len(turn.Schedule))
	}
}

// chain has one event that leads on, to a last state.
func chain(states int) engine.Machine {
	return engine.Compile(engine.Model[spot]{
		Actions: []engine.Action[spot]{{
			Name: "e0", Key: "a", Each: engine.Each([]engine.Arg{{Name: "x", Short: "0"}}), Label: "{0}", Fair: true,
			Unless: func(s *spot, _ engine.At) engine.Reason {
				if int(s.n) == states-1 {
					return engine.Because("it is the last")
				}
				return engine.Reason{}
			},
			Do: func(s *spot, _ engine.At, _ *engine.Recorder) { s.n++ },
		}},
		Properties: []engine.Property[spot]{engine.Always("always", "", func(*spot) engine.Reason { return engine.Reason{} })},
	})
}
