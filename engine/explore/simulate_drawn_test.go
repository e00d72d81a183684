package explore

import (
	"context"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/analysis"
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

// TestTailMissesNothing checks that a walker finds each rule broken that is never met again on the
// continuation of its run, and no other.
func TestTailMissesNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := drawn(t)
		s := simulation{machine: m, rules: m.Check(m.Start())}
		w := newWalker(m, s.rules)
		w.randomRun(rapid.Uint64().Draw(t, "seed"), 0, 10)
		trace, settled := analysis.Continue(engine.Replay(m, s.toSchedule(w.events[:w.random])))
		for i, rule := range s.rules {
			steps, never := trace.Steps, true
			if rule.Again {
				steps = steps[settled:]
			}
			for _, step := range steps {
				never = never && step.Verdicts[i].Reason != ""
			}
			if broken := w.decidedAt[i] != undecided; rule.Kind == engine.KindEventually && broken != never {
				t.Fatalf("after %v, %s is broken: %v, want %v", w.events, rule.Property, broken, never)
			}
		}
	})
}
