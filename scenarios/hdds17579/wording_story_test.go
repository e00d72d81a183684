package hdds17579_test

import (
	"strings"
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

// Ratis fails a read that waits for heartbeats when its leader steps down. So a read that may outlast a re-election
// is not said to wait there.
func TestCaptionOfReadInRatis(t *testing.T) {
	const leaderOnly = "before=0 option=linearizable reads=leader-only"
	s := hdds17579.Scenario()
	for _, c := range []struct {
		name, setup, events string
		waits               bool
	}{
		{name: "the current leader", setup: leaderOnly + " terms=3", events: "rd1-l", waits: true},
		{name: "a deposed leader that cannot lead again", setup: leaderOnly, events: "el2-3.rd1-l", waits: true},
		{name: "a deposed leader that can lead again", setup: leaderOnly + " terms=3", events: "el2-3.rd1-l", waits: false},
	} {
		setup, err := s.Setup(c.setup)
		if err != nil {
			t.Fatal(err)
		}
		schedule, unknown := s.Schedule(c.events)
		if len(unknown) > 0 {
			t.Fatalf("%s: the events %v are unknown", c.name, unknown)
		}
		caption := engine.Replay(setup.Machine(), schedule).KeyEvent(len(schedule)).Caption
		if got := strings.HasSuffix(caption, ", where it waits"); got != c.waits {
			t.Errorf("%s: %q says that the read waits: %t, want %t", c.name, caption, got, c.waits)
		}
	}
}

// An OM checks its status first for a local-lease read, and tries the lease first only for a read without a hint.
func TestPatchNamesTheOrderOfLeaseAndStatus(t *testing.T) {
	s := hdds17579.Scenario()
	storytest.CheckClause(t, s, "before it checks that", "limit-no-hint", "limit-lease")
}
