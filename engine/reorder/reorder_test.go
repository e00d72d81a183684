package reorder_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/reorder"
	"interleave/scenarios"
)

var reports = withCurrentResults()

// withCurrentResults returns the reports as the program has them once it has checked their fingerprints.
func withCurrentResults() []*engine.Scenario {
	all := scenarios.All()
	for _, s := range all {
		s.VerdictsAreCurrent = true
	}
	return all
}

func find(s *engine.Scenario, preset string) (*analysis.ExtendedRun, reorder.Alternative, bool) {
	setup, schedule, _ := s.Preset(preset)
	f := analysis.Extend(nil, setup, schedule)
	other, ok := reorder.Find(analysis.ReplayOnly(), f, f.PropertyAt(max(f.Landmarks.Failure, 0)), f.Landmarks.Failure)
	return f, other, ok
}

// TestRaces checks the two steps of each main run, how its other order ends, and runs that have none.
func TestRaces(t *testing.T) {
	for _, c := range []struct {
		id, preset  string
		step, rival int
		end         analysis.Outcome
	}{
		{"hdds-17458", "report", 15, 26, analysis.OK},
		{"hdds-17579", "report", 23, 26, analysis.OK},
		{"hdds-16832", "report", 49, 0, analysis.Latent},
		{"hdds-16804", "report", 55, 67, analysis.OK},
		{"hdds-16804", "lesson", 8, 11, analysis.OK},
		{"hdds-16810", "report", 8, 14, analysis.OK},
		{"hdds-13086", "report", 5, 8, analysis.OK},
		{"hdds-16092", "report", 11, 13, analysis.OK},
		{"etcd-13766", "report", 9, 0, analysis.OK},
		{"kafka-kip-101", "report", 7, 0, analysis.OK},
		{id: "hdds-17458", preset: "control"},
		{id: "hdds-16810", preset: "gone"}, // d2 raises too far in both orders
	} {
		f, other, ok := find(engine.Find(reports, c.id), c.preset)
		var end analysis.Outcome
		if ok {
			end = analysis.Extend(nil, f.Setup, other.Schedule).End
		}
		if other.Step != c.step || other.RivalStep != c.rival || end != c.end {
			t.Errorf("%s, %s: got steps %d and %d and the end %q, want %d, %d and %q",
				c.id, c.preset, other.Step, other.RivalStep, end, c.step, c.rival, c.end)
		}
	}
}

// TestAlternativesOfPresets checks that each other order begins like its run, is feasible, and does not fail.
func TestAlternativesOfPresets(t *testing.T) {
	for _, s := range reports {
		for _, preset := range s.Presets {
			f, other, ok := find(s, preset.Name)
			if !ok {
				continue
			}
			t.Log(s.ID, preset.Name, other.Text, s.Codes(other.Schedule[other.Step-1:]))
			if !slices.Equal(other.Schedule[:other.Step-1], f.Schedule[:other.Step-1]) {
				t.Errorf("%s %s: the other order leaves the run before step %d", s.ID, preset.Name, other.Step)
			}
			replayed := analysis.Extend(nil, f.Setup, other.Schedule)
			for n := other.Step; n <= replayed.StepsBeforeTail; n++ {
				if !replayed.Trace.Steps[n].Happened() || replayed.OutcomeAt(n) == analysis.Failed {
					t.Errorf("%s %s: step %d of the other order is infeasible or fails", s.ID, preset.Name, n)
				}
			}
		}
	}
}
