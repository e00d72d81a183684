package hdds16832_test

import (
	"strings"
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
		at := engine.Moment{Trace: f.Trace, Step: f.Landmarks.Failure, Harm: f.Landmarks.Failure, Rule: "no-unhandled-error", Acts: -1}
		if got := s.Ending(setup).Synopsis(at).Outcome; got != want {
			t.Errorf("%s: %q, want %q", preset, got, want)
		}
	}
}

// With Ratis 3.3.1, an OM needs a checkpoint even if the leader still has its next entry, but not the one before.
func TestReconnectCaptionFollowsRatis(t *testing.T) {
	s := hdds16832.Scenario()
	_, events, _ := s.Preset("control-min-commit")
	const reconnects = 50
	for ratis, want := range map[string]string{"3-2-1": "needs no checkpoint", "3-3-1": "needs a checkpoint"} {
		setup, err := s.Setup("purge=min-commit cut=on ratis=" + ratis)
		if err != nil {
			t.Fatal(err)
		}
		got := engine.Replay(setup.Machine(), events[:reconnects]).KeyEvent(reconnects).Caption
		if !strings.HasSuffix(got, want) {
			t.Errorf("with ratis=%s the caption is %q, want it to end with %q", ratis, got, want)
		}
	}
}
