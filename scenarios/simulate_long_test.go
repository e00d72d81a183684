//go:build long

package scenarios_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/scenarios"
)

// TestLargeSimulationFindsFailure checks that each of ten seeds finds each failure in its report's setup.
// The first runs of a simulation do not depend on their number, so it tries a tenth first.
func TestLargeSimulationFindsFailure(t *testing.T) {
	for id, property := range failures {
		setup := results.ReportSetups(engine.Find(scenarios.All(), id))[0]
		if slices.ContainsFunc(setup.Scenario().Ending(setup).Rules, func(r engine.RuleEnding) bool { return r.Name == property && r.IsCause }) {
			t.Errorf("%s: %s describes a cause, want a property that describes a failure", id, property)
		}
		m := setup.Machine()
		for seed := range uint64(10) {
			finds := func(runs int) bool {
				a, _ := explore.Simulate(t.Context(), m, explore.SimulationOptions{Runs: runs, Seed: seed}).Answer(property)
				t.Logf("%s, seed %d: %d of %d runs", id, seed, a.Runs, runs)
				return a.Verdict == engine.Violated
			}
			if !finds(results.Runs/10) && !finds(results.Runs) {
				t.Errorf("%s: with seed %d no run violates %s", id, seed, property)
			}
		}
	}
}

// TestLargeSimulationAgreesWithSearches simulates each setup that has a stored search.
func TestLargeSimulationAgreesWithSearches(t *testing.T) {
	for _, s := range scenarios.All() {
		for setup, searched := range results.Read(s) {
			m := setup.Machine()
			r := explore.Simulate(t.Context(), m, explore.SimulationOptions{Runs: 200, Seed: results.Seed})
			if r.Panic != nil {
				t.Fatalf("%s, %s: the model fails in a random run: %v", s.ID, setup.Label(), r.Panic)
			}
			for i, a := range r.Answers {
				if a.Verdict == engine.Unknown {
					continue
				}
				run := engine.Replay(m, a.Schedule).Finalized()
				name := s.ID + ", " + setup.Label()
				if want := searched.Answers[i].Verdict; a.Verdict != want {
					t.Errorf("%s: %s is %s by random runs, want %s as by the search", name, a.Name, a.Verdict, want)
				}
				if replayed := run.Steps[run.Len()].Properties[i].Result; replayed != a.Verdict {
					t.Errorf("%s: %s is %s in the replayed example, want %s as by random runs", name, a.Name, replayed, a.Verdict)
				}
			}
		}
	}
}
