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
		if r.Failure != nil || r.Complete || r.Simulation.Unsettled > 0 {
			t.Fatalf("%s: %+v", r.Summary(), r.Simulation)
		}
		for i, a := range r.Answers {
			if a.Verdict != engine.Unknown && a.Verdict != searched.Answers[i].Verdict || a.Found() != (a.Verdict != engine.Unknown) || a.Found() != (a.Runs > 0) {
				t.Fatalf("random runs answer %+v, and the search %s", a, searched.Answers[i].Verdict)
			}
			if fault := witness(m, m.Start(), i, a); fault != "" {
				t.Fatalf("%+v: %s", a, fault)
			}
		}
	})
}

// DrawWalk draws a machine and makes a random run of it. It returns the events before the tail, and
// for each rule whether the walker has found it decided. It serves tests that import package analysis.
func DrawWalk(t *rapid.T) (m engine.Machine, events engine.Schedule, decided []bool) {
	m = drawn(t)
	s := simulation{machine: m, rules: m.Check(m.Start())}
	w := newWalker(m, s.rules)
	w.randomRun(rapid.Uint64().Draw(t, "seed"), 0, 10)
	for _, step := range w.decidedAt {
		decided = append(decided, step != undecided)
	}
	return m, s.toSchedule(w.events[:w.tailStart]), decided
}
