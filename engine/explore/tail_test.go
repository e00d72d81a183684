package explore_test

import (
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/explore"
)

// TestTailMissesNothing checks that a walker finds each rule broken that is never met again on the
// continuation of its run, and no other.
func TestTailMissesNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m, events, broken := explore.DrawWalk(t)
		trace, settled := analysis.Continue(engine.Replay(m, events))
		for i, rule := range m.Check(m.Start()) {
			steps, never := trace.Steps, true
			if rule.Again {
				steps = steps[settled:]
			}
			for _, step := range steps {
				never = never && step.Verdicts[i].Reason != ""
			}
			if rule.Kind == engine.KindEventually && broken[i] != never {
				t.Fatalf("after %v, %s is broken: %v, want %v", events, rule.Property, broken[i], never)
			}
		}
	})
}
