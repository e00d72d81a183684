package analysis_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
)

// readyLeaderRun returns the last step of a preset of HDDS-17579, and the setup in which all OMs have the patch.
func readyLeaderRun(preset string) (at address.Address, patched engine.Setup) {
	s := engine.Find(reports(), "hdds-17579")
	setup, events, _ := s.Preset(preset)
	at = address.Of(s, setup, events)
	at.Preset = preset
	patched, _ = compare.WithRole(setup, engine.SetupPatched)
	return at, patched
}

func TestSwitchRetriesRefusedRequest(t *testing.T) {
	for _, c := range []struct{ name, preset, added string }{
		{name: "a refused write", preset: "admission", added: "a2.s2.f2.w2"},
		{name: "a later step of a read is no request", preset: "linearizable"},
		{name: "a service is no client", preset: "service"},
	} {
		at, patched := readyLeaderRun(c.preset)
		switched := switchTo(at, patched)
		if got := at.Scenario.Codes(switched.Schedule[len(at.Schedule):]); got != c.added {
			t.Errorf("%s: the switch adds %q to %s, want %q", c.name, got, at, c.added)
		}
		if name, last := unsearched(switched).Preset(); name != c.preset || last != len(switched.Schedule) {
			t.Errorf("%s: %s has the preset %q up to step %d, want %q up to its end", c.name, switched, name, last, c.preset)
		}
		if back := switchTo(switched, at.Setup); back.String() != at.String() {
			t.Errorf("%s: switching back leads to %s, want %s", c.name, back, at)
		}
	}
}

func TestComparisonGetsNoRetry(t *testing.T) {
	at, patched := readyLeaderRun("admission")
	if pair := unsearched(at).Switched(at.Beside(patched)); len(pair.Schedule) != len(at.Schedule) {
		t.Errorf("comparing %s with the patch leads to %s, want the same events", at, pair)
	}
}

// A reader who has gone on after the retry has made their own run, which must keep all of its events.
func TestRetryStaysBeforeAChosenEvent(t *testing.T) {
	at, patched := readyLeaderRun("admission")
	retried := switchTo(at, patched)
	read, _ := at.Scenario.Schedule("st2-2")
	own := retried.BranchTo(append(retried.Schedule, read...), 0)
	if back := switchTo(own, at.Setup); len(back.Schedule) < len(own.Schedule) {
		t.Errorf("switching %s back leads to %s, want all of its events", own, back)
	}
}
