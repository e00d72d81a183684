package explore_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/explore/internal/walk"
)

// leaveAlone gives the fair events their turns until a state comes again with the same turn. The steps
// from repeats on go round for ever.
func leaveAlone(trace engine.Trace) (whole engine.Trace, repeats int) {
	type position struct {
		state engine.State
		turn  int
	}
	fair := engine.Fair(trace.Machine.Events())
	seen := map[position]int{}
	for turn := slices.Index(fair, trace.Steps[trace.Len()].Event) + 1; len(fair) > 0; turn++ {
		at := position{trace.Steps[trace.Len()].State, turn % len(fair)}
		if step, ok := seen[at]; ok {
			return trace, step
		}
		seen[at] = trace.Len()
		if _, _, reason := trace.Machine.Step(at.state, fair[at.turn]); reason == "" {
			trace = trace.Further(engine.Schedule{trace.Machine.Events()[fair[at.turn]].Event})
		}
	}
	return trace, trace.Len()
}

// drawWalk draws a machine and makes a random run of it. It returns the events before the tail, and
// for each property whether the walker has found it decided.
func drawWalk(t *rapid.T) (m engine.Machine, events engine.Schedule, decided []bool) {
	m = drawn(t)
	w := walk.New(m, m.Check(m.Start()))
	w.RandomRun(rapid.Uint64().Draw(t, "seed"), 0, 10)
	for _, step := range w.InevitableAt {
		decided = append(decided, step != walk.Undecided)
	}
	for _, event := range w.Events[:w.TailStart] {
		events = append(events, m.Events()[event].Event)
	}
	return m, events, decided
}

// TestTailMissesNothing checks that a walker finds each property violated that is never met again if its run
// is left alone, and no other. The tail of a page has the same events, but ends at the first fair loop.
func TestTailMissesNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m, events, violated := drawWalk(t)
		trace, repeats := leaveAlone(engine.Replay(m, events))
		onPage, _ := analysis.Continue(engine.Replay(m, events))
		for n := range min(len(onPage.Steps), len(trace.Steps)) {
			if onPage.Steps[n].Event != trace.Steps[n].Event {
				t.Fatalf("after %v, a page takes the event %v at step %d, want %v", events, onPage.Steps[n].Event, n, trace.Steps[n].Event)
			}
		}
		for i, property := range m.Check(m.Start()) {
			steps := trace.Steps
			if property.Again {
				steps = steps[repeats:]
			}
			never := !slices.ContainsFunc(steps, func(s engine.Step) bool { return s.Properties[i].Reason == "" })
			if property.Kind == engine.KindEventually && violated[i] != never {
				t.Fatalf("after %v, %s is violated: %v, want %v", events, property.Property, violated[i], never)
			}
		}
	})
}
