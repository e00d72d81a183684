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
		prepare func(*Results)
		stage   Stage
		runs    int
	}{
		"server":      {func(*Results) {}, Done, verdicts.Runs},
		"release":     {(*Results).TrustStored, Done, 9},
		"static site": {(*Results).KeepStored, Stale, 9},
	} {
		rs := NewResults(failures.New(slog.New(slog.DiscardHandler)))
		defer rs.Close()
		c.prepare(rs)
		rs.SimulationStatus(setup)
		rs.wg.Wait()
		if got := rs.SimulationStatus(setup); got.Stage != c.stage || got.Result.Simulation.Runs != c.runs || got.Result.Failed() != (c.runs > 9) {
			t.Errorf("%s: stage %d, %s", name, got.Stage, got.Result.Summary())
		}
	}
}

func TestSimulationIsNoSearch(t *testing.T) {
	rs := NewResults(failures.New(slog.New(slog.DiscardHandler)))
	defer rs.Close()
	setup := hdds13086.Scenario().Default()
	r, ok := rs.Wait(t.Context(), SimulationKey(setup))
	if diff := cmp.Diff(r, rs.SimulationStatus(setup).Result); !ok || diff != "" || r.Simulation.Runs != verdicts.Runs {
		t.Errorf("%s, and its status differs:\n%s", r.Summary(), diff)
	}
	if searched, _ := rs.Lookup(setup); !searched.Complete {
		t.Errorf("the search of the setup is now: %s", searched.Summary())
	}
}
