package explore_test

import (
	"context"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/explore"
)

// TestSimulateDrawnModels holds random runs against the search and against replays, on small
// graphs of every kind.
func TestSimulateDrawnModels(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := drawn(t)
		searched := explore.Search(context.Background(), m, explore.Options{})
		r := explore.Simulate(context.Background(), m, explore.SimulationOptions{Runs: 50, Seed: rapid.Uint64().Draw(t, "seed"), MaxDepth: 20})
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
			if a.HasSchedule() != isKnown {
				t.Fatalf("%s: Found() = %v with the verdict %q, want %v", a.Name, a.HasSchedule(), a.Verdict, isKnown)
			}
			if want := a.Runs > 0; a.HasSchedule() != want {
				t.Fatalf("%s: Found() = %v with Runs = %d, want %v", a.Name, a.HasSchedule(), a.Runs, want)
			}
			if fault := witness(m, m.Start(), i, a); fault != "" {
				t.Fatalf("%s: the schedule %v does not prove the verdict %q: %s", a.Name, a.Schedule, a.Verdict, fault)
			}
		}
	})
}
