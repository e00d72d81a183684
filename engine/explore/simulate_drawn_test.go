package explore

import (
	"context"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
)

// TestSimulateDrawnModels holds random runs against the search and against replays, on small
// graphs of every kind.
func TestSimulateDrawnModels(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := drawn(t)
		searched := Search(context.Background(), m, Options{})
		r := Simulate(context.Background(), m, SimulationOptions{Runs: 50, Seed: rapid.Uint64().Draw(t, "seed"), MaxDepth: 20})
		if r.Panic != nil {
			t.Fatalf("Simulate: Failure = %v, want none", r.Panic)
		}
		if r.Complete {
			t.Fatal("Simulate: Complete = true, want false, since random runs prove nothing")
		}
		if r.Simulation.Unsettled > 0 {
			t.Fatalf("Simulate: Unsettled = %d, want 0", r.Simulation.Unsettled)
		}
		for i, a := range r.Answers {
			isKnown := a.Verdict != engine.Unknown
			if want := searched.Answers[i].Verdict; isKnown && a.Verdict != want {
				t.Fatalf("%s: random runs answer %q, want %q as the search does", a.Name, a.Verdict, want)
			}
			if a.Found() != isKnown {
				t.Fatalf("%s: Found() = %v with the verdict %q, want %v", a.Name, a.Found(), a.Verdict, isKnown)
			}
			if want := a.Runs > 0; a.Found() != want {
				t.Fatalf("%s: Found() = %v with Runs = %d, want %v", a.Name, a.Found(), a.Runs, want)
			}
			if fault := witness(m, m.Start(), i, a); fault != "" {
				t.Fatalf("%s: the schedule %v does not prove the verdict %q: %s", a.Name, a.Schedule, a.Verdict, fault)
			}
		}
	})
}

// DrawWalk draws a machine and makes a random run of it. It returns the events before the tail, and
// for each property whether the walker has found it decided. It serves tests that import package analysis.
func DrawWalk(t *rapid.T) (m engine.Machine, events engine.Schedule, decided []bool) {
	m = drawn(t)
	s := simulation{machine: m, properties: m.Check(m.Start())}
	w := newWalker(m, s.properties)
	w.randomRun(rapid.Uint64().Draw(t, "seed"), 0, 10)
	for _, step := range w.decidedAt {
		decided = append(decided, step != undecided)
	}
	return m, s.toSchedule(w.events[:w.tailStart]), decided
}
