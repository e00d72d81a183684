package results_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/scenarios/hdds13086"
	"interleave/scenarios/hdds16804"
)

func TestReportSetupIsSearchedIfUndeclared(t *testing.T) {
	declared := hdds13086.Scenario()
	if text, err := results.CheckReport(t.Context(), declared); text != "" || err != nil {
		t.Errorf("a declared setup gives %q, %v; want no text and no error", text, err)
	}
	draft := *declared
	draft.Setups = nil
	draft.Challenges = nil
	draft.Presets = []engine.Preset{{Name: "report"}}
	s, err := draft.Ready()
	if err != nil {
		t.Fatal(err)
	}
	if s.ReportVerdicts, err = results.CheckReport(t.Context(), s); err != nil {
		t.Fatal(err)
	}
	want := explore.Search(t.Context(), s.Default().Machine(), explore.Options{})
	if diff := cmp.Diff(want, results.Read(s)[s.Default()]); diff != "" || len(results.ReadSimulations(s)) > 0 {
		t.Errorf("want the found result and no simulations in\n%smismatch (-want +got):\n%s", s.ReportVerdicts, diff)
	}
}

func TestReadSimulations(t *testing.T) {
	s := hdds16804.Scenario()
	unpatched := results.ReportSetups(s)[0]
	text := s.ReportVerdicts
	r := results.ReadSimulations(s)[unpatched]
	lost, _ := r.Answer("no-lost-command")
	if _, searched := results.Read(s)[unpatched]; searched {
		t.Fatal("Read returns the simulated setup, want only searched setups")
	}
	if r.Complete {
		t.Fatal("the simulation counts as complete, want incomplete")
	}
	if r.Simulation.Runs != results.Runs {
		t.Fatalf("the simulation has %d runs, want %d", r.Simulation.Runs, results.Runs)
	}
	if lost.Runs == 0 || lost.Reason == "" {
		t.Fatalf("no-lost-command is violated in %d runs with the reason %q, want some runs and a reason", lost.Runs, lost.Reason)
	}
	for old, edited := range map[string]string{
		"one-at-a-time unknown": "one-at-a-time holds",
		s.Codes(lost.Schedule):  "fo2",
		"threads=10":            "threads=2",
	} {
		s.ReportVerdicts = strings.Replace(text, old, edited, 1)
		if _, ok := results.ReadSimulations(s)[unpatched]; ok {
			t.Errorf("a result with %q in place of %q is read", edited, old)
		}
	}
}
