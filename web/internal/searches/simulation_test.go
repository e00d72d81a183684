package searches

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/verdicts"
	"interleave/scenarios/hdds13086"
	"interleave/web/internal/failures"
)

// TestStoredSimulationIsRepeated stores runs that broke nothing for a model in which they do.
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
		"server":      {func(*Results) {}, false, verdicts.Runs},
		"release":     {(*Results).TrustStored, false, 9},
		"static site": {(*Results).KeepStored, true, 9},
	} {
		rs := NewResults(failures.New(slog.New(slog.DiscardHandler)))
		defer rs.Close()
		c.prepare(rs)
		rs.Snapshot(setup.Scenario()).WatchSimulation(setup)
		rs.wg.Wait()
		if got := rs.Snapshot(setup.Scenario()).WatchSimulation(setup); got.IsStored != c.isStored || got.Result.Simulation.Runs != c.runs || got.Result.Failed() != (c.runs > 9) {
			t.Errorf("%s: stored %v, %s", name, got.IsStored, got.Result.Summary())
		}
	}
}

func TestSimulationIsNoSearch(t *testing.T) {
	rs := NewResults(failures.New(slog.New(slog.DiscardHandler)))
	defer rs.Close()
	setup := hdds13086.Scenario().Default()
	r, ok := rs.Wait(t.Context(), SimulationKey(setup))
	if diff := cmp.Diff(r, rs.Snapshot(setup.Scenario()).WatchSimulation(setup).Result); !ok || diff != "" || r.Simulation.Runs != verdicts.Runs {
		t.Errorf("%s, and its status differs:\n%s", r.Summary(), diff)
	}
	if searched := rs.Snapshot(setup.Scenario()).Watch(setup).Result; !searched.Complete {
		t.Errorf("the search of the setup is now: %s", searched.Summary())
	}
}
