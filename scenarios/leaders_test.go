//go:build long

package scenarios_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/explore"
)

const patchedRing16832 = "hdds-16832?v=a.add-always.b.add-always.c.add-always.peers.config.cut.on.crash.on&e=st1.st2.st3.el1.ct1.el2"

// TestMissingElectionIsNoFailure has runs whose last leader is down, while an older one may still run.
func TestMissingElectionIsNoFailure(t *testing.T) {
	reports := listed()
	for _, c := range []struct {
		link      string
		stepsDown bool
	}{
		{patchedRing16832 + ".r2-3.c2.el3.cx3", false}, // om1 is still partitioned
		{patchedRing16832 + ".hl1.cx2", true},
		{"hdds-17579?v=terms.3.crash.on&e=el2.el1-3.cx1.rs1", true},
		{patched17579 + ".crash.on&e=el2-3.cx2", true},
		{"hdds-17458?v=om1.wait.om2.wait.crash.on.guard.on&e=cx1", false},
	} {
		f := extendedRunOf(t, reports, c.link)
		stepsDown := false
		for step := 1; step <= f.Trace.Len(); step++ {
			if !f.Trace.Steps[step].Happened() {
				t.Fatalf("%s: step %d does not happen", c.link, step)
			}
			stepsDown = stepsDown || f.Trace.Event(step).Action == "step-down"
		}
		if f.End != analysis.OK || f.Landmarks.Failure >= 0 || stepsDown != c.stepsDown {
			t.Errorf("%s ends %s, fails at step %d, and a leader steps down: %v; want %s, no failure and %v",
				c.link, f.End, f.Landmarks.Failure, stepsDown, analysis.OK, c.stepsDown)
		}
	}
}

// TestDeposedLeaderMakesWayForAnElection lets the ring commit again after om1 has stepped down.
func TestDeposedLeaderMakesWayForAnElection(t *testing.T) {
	f := extendedRunOf(t, listed(), patchedRing16832+".hl1.cx2.sd1.el1.r1-3.r1-3.c1")
	if last := f.Trace.Steps[f.StepsBeforeTail]; !last.Happened() || f.End != analysis.OK {
		t.Errorf("it ends %s, and the commit is refused with %q; want %s and no refusal", f.End, last.Reason, analysis.OK)
	}
}

// TestNoEntryIsLost goes on from states with a deposed leader, and from one in which the report's bug
// keeps a write waiting. The report says that no data is lost.
func TestNoEntryIsLost(t *testing.T) {
	reports := listed()
	for link, step := range map[string]int{"hdds-16832?p=pending-write": 31, patchedRing16832: 6} {
		f := extendedRunOf(t, reports, link)
		from := explore.SimulationOptions{From: f.Trace.Steps[step].State, Runs: 2000, MaxDepth: 40, Seed: 1, Threads: 1}
		if a, _ := explore.Simulate(t.Context(), f.Trace.Machine, from).Answer("no-lost-entry"); a.Verdict != engine.Unknown {
			t.Errorf("%s, from step %d: no-lost-entry is %s after %s, want no violation",
				link, step, a.Verdict, f.Setup.Scenario().Codes(a.Schedule))
		}
	}
}

// TestCrashesViolateNoRequiredProperty searches all orders, in which OMs may crash for ever, and a leader may stay down.
func TestCrashesViolateNoRequiredProperty(t *testing.T) {
	reports := listed()
	for _, words := range []string{"shipped crash=on", "patched crash=on", "shipped crash=on guard=on", "patched crash=on guard=on"} {
		setup, _ := engine.Find(reports, "hdds-17458").Setup(words)
		if a, _ := explore.Search(t.Context(), setup.Machine(), explore.Options{}).Answer("progress"); a.Verdict != engine.Holds {
			t.Errorf("%s: progress is %s after %s, want it to hold", words, a.Verdict, setup.Scenario().Codes(a.Schedule))
		}
	}
	// om1 answers while om2 is down. That must not excuse om2 after its restart.
	f := extendedRunOf(t, reports, "hdds-17458?v=om1.wait.om2.wait.crash.on.pause.on&e=cx2.a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.rs2.a2.a2.a2.a2.p2")
	if got := f.Ending(nil).Conclusion.WaitsFor; got != "om2 to resume" {
		t.Errorf("a flush that is paused after a restart waits for %q, want om2 to resume", got)
	}
}
