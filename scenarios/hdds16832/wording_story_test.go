package hdds16832_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/scenarios/hdds16832"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds16832.Scenario()
	storytest.CheckClause(t, s, "without om2", "report", "control-peers")
	storytest.CheckClause(t, s, "no address", "report", "limit-waiting")
	storytest.CheckClause(t, s, "only exposes", "report", "minimal")
	storytest.CheckClause(t, s, "too few OMs", "pending-write", "all-up")
	storytest.CheckClause(t, s, "commits a write without om1", "all-up", "report")
	storytest.CheckClause(t, s, "needs no checkpoint", "control-not-behind", "report")
	storytest.CheckClause(t, s, "error is handled", "null-check", "report")
	storytest.CheckClause(t, s, "not the cause here", "limit-waiting", "report")
}

// TestOutcomeNamesHalt checks that a failed install does not hide a halt, which the null check's box names too.
func TestOutcomeNamesHalt(t *testing.T) {
	s := hdds16832.Scenario()
	for preset, want := range map[string]string{"pending-write": "nothing commits", "all-up": "install fails"} {
		setup, schedule, _ := s.Preset(preset)
		f := analysis.Extend(nil, setup, schedule)
		at := engine.Moment{Trace: f.Trace, Step: f.Marks.Failure, Harm: f.Marks.Failure, Rule: "no-unhandled-error", Acts: -1}
		if got := s.Ending(setup).Synopsis(at).Outcome; got != want {
			t.Errorf("%s: %q, want %q", preset, got, want)
		}
	}
}
