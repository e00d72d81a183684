package hdds17579_test

import (
	"testing"

	"interleave/engine"
	"interleave/scenarios/hdds17579"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds17579.Scenario()
	storytest.CheckClause(t, s, "behind the lock", "report", "minimal")
	storytest.CheckClause(t, s, "to bucket", "report", "minimal")
	storytest.CheckClause(t, s, "still queued", "minimal", "minimal-no-backlog")
	storytest.CheckClause(t, s, "holds the read", "linearizable", "report")
	storytest.CheckClause(t, s, "om2 is not ready, and refuses a leader-only read", "patched-linearizable", "patched")
	storytest.CheckClause(t, s, "om2 answers an allow-follower read: w1", "limit", "linearizable")
	storytest.CheckClause(t, s, "om3, a follower, answers", "limit-follower", "limit")
	storytest.CheckClause(t, s, "default read", "control-new-write", "report")
	storytest.CheckClause(t, s, "it goes to Ratis", "limit", "linearizable")
	storytest.CheckClause(t, s, "gives up on", "limit-single", "limit")
	storytest.CheckClause(t, s, "has flushed everything", "stuck", "patched")
	storytest.CheckClause(t, s, "after applying", "admission-no-backlog", "admission")
}

func TestCaptionOfBlockedRead(t *testing.T) {
	s := hdds17579.Scenario()
	setup, _ := s.Setup("stall=on")
	for events, want := range map[string]string{
		"st1-2.w1.rd1-d": "A lock on om1 blocks the client’s read of w1",
		"w1.rd1-d":       "om1 answers the client’s read",
	} {
		schedule, _ := s.Schedule(events)
		if got := engine.Replay(setup.Machine(), schedule).KeyEvent(len(schedule)).Caption; got != want {
			t.Errorf("%s: %q, want %q", events, got, want)
		}
	}
}
