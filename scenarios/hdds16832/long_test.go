//go:build long

package hdds16832_test

import (
	"context"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/scenarios/hdds16832"
)

func search(t *testing.T, s *engine.Scenario, words string, from engine.State) explore.Result {
	t.Helper()
	setup, err := s.Setup(words)
	if err != nil {
		t.Fatal(err)
	}
	return explore.Search(context.Background(), s.Build(setup), explore.Options{From: from})
}

// Both workarounds help. Once OM a has been restarted, or OM b has been removed and added again, OM a catches
// up in every schedule that continues from there.
func TestLargeAfterTheWorkaround(t *testing.T) {
	s := hdds16832.Scenario()
	for _, c := range []struct{ set, events string }{
		// a, b and c are a ring, then a goes down and comes back.
		{"shipped-crash", threeOMs + ".cx1.rs1"},
		{"shipped-rebootstrap", threeOMs + ".dc2.r1-3.c1.l3.cf1.cf3.bs2.r1-3.r1-2.r1-2.r1-2.r1-2.r1-2.c1.l2.l3.cf1.cf3.cf2.cf2.cf2.cf2.cf2"},
	} {
		setup, err := s.Setup(c.set)
		if err != nil {
			t.Fatal(err)
		}
		schedule, unknown := s.Schedule(c.events)
		if unknown != nil {
			t.Fatal(unknown)
		}
		trace := engine.Replay(s.Build(setup), schedule)
		if last := trace.Steps[trace.Len()]; !last.Happened() {
			t.Fatalf("%s: the last event of the workaround is refused (%s), want it to happen", c.set, last.Reason)
		}
		r := search(t, s, c.set, trace.Steps[trace.Len()].State)
		if a, _ := r.Answer("catch-up"); a.Verdict != engine.Holds {
			t.Errorf("%s, from %s on: catch-up is %s after %v, want it to hold", c.set, c.events, a.Verdict, a.Schedule)
		}
		if a, _ := r.Answer("no-unhandled-error"); a.Verdict != engine.Holds {
			t.Errorf("%s, from %s on: no-unhandled-error is %s after %v, want it to hold", c.set, c.events, a.Verdict, a.Schedule)
		}
	}
}

// TestLargeMatrix compares verdicts.txt with new searches. -update writes it.
func TestLargeMatrix(t *testing.T) { enginetest.Verdicts(t, hdds16832.Scenario()) }

// TestLargeReportSetup does the same for verdicts-report.txt.
func TestLargeReportSetup(t *testing.T) { enginetest.ReportVerdicts(t, hdds16832.Scenario()) }

// TestLargeMutants compares testdata/mutants.txt with the model. -update writes it.
func TestLargeMutants(t *testing.T) { enginetest.Mutants(t, hdds16832.Scenario()) }

func TestLargeAgainstReference(t *testing.T) { testAgainstReference(t, false) }
