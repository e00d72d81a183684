package searches

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/explore/results"
	"interleave/scenarios/hdds13086"
	"interleave/web/internal/paniclog"
)

// TestStoredSimulationIsRepeated stores runs without a violation, for a model in which they have one.
func TestStoredSimulationIsRepeated(t *testing.T) {
	s := hdds13086.Scenario()
	s.ReportVerdicts = strings.Join([]string{
		"report shipped", "9 random runs, 90 steps, depth 10, 0 unsettled, seed 1, max-depth 150",
		"one-at-a-time unknown", "no-lost-peer unknown", "asked-in-the-end unknown",
	}, "\n")
	setup := s.Default()
	for name, c := range map[string]struct {
		prepare  func(*Results)
		isStored bool
		runs     int
	}{
		"server":      {prepare: func(*Results) {}, isStored: false, runs: results.Runs},
		"release":     {prepare: (*Results).TrustStored, isStored: false, runs: 9},
		"static site": {prepare: (*Results).KeepStored, isStored: true, runs: 9},
	} {
		rs := NewResults(paniclog.New(slog.New(slog.DiscardHandler)))
		defer rs.Close()
		c.prepare(rs)
		rs.Snapshot(setup.Scenario()).WatchSimulation(setup)
		rs.wg.Wait()
		got := rs.Snapshot(setup.Scenario()).WatchSimulation(setup)
		if got.IsStored != c.isStored {
			t.Errorf("%s: IsStored = %v, want %v", name, got.IsStored, c.isStored)
		}
		if runs := got.Result.Simulation.Runs; runs != c.runs {
			t.Errorf("%s: the simulation has %d runs, want %d", name, runs, c.runs)
		}
		if want := c.runs > 9; got.Result.Failed() != want {
			t.Errorf("%s: Failed() = %v, want %v: %s", name, got.Result.Failed(), want, got.Result.Summary())
		}
	}
}

func TestSimulationIsNoSearch(t *testing.T) {
	rs := NewResults(paniclog.New(slog.New(slog.DiscardHandler)))
	defer rs.Close()
	setup := hdds13086.Scenario().Default()
	r, ok := rs.Wait(t.Context(), SimulationKey(setup))
	if !ok {
		t.Fatal("Wait returns no result of the simulation, want one")
	}
	if diff := cmp.Diff(r, rs.Snapshot(setup.Scenario()).WatchSimulation(setup).Result); diff != "" {
		t.Errorf("result mismatch (-Wait +WatchSimulation):\n%s", diff)
	}
	if r.Simulation.Runs != results.Runs {
		t.Errorf("the simulation has %d runs, want %d", r.Simulation.Runs, results.Runs)
	}
	if searched := rs.Snapshot(setup.Scenario()).Watch(setup).Result; !searched.Complete {
		t.Errorf("after the simulation the setup's search is %q, want it complete", searched.Summary())
	}
}
