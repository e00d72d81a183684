package analysis_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/scenarios"
)

// TestAchievementAtBound uses schedule B of HDDS-16810, whose commands end before the replicas converge.
func TestAchievementAtBound(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-16810")
	unpatched, schedule, _ := s.Preset("b")
	for versions, want := range map[string]string{
		"d*=cap":       "d3 keeps BCSID 1, and claims only chunks that it has",
		"d*=cap-never": "", // the ticket rejects it
	} {
		setup, err := unpatched.Read(versions)
		if err != nil {
			t.Fatal(err)
		}
		e := endingBox(analysis.Analyze(nil, address.Of(s, setup, schedule)))
		if e.Conclusion.Achieved != want || e.Conclusion.Caveat != analysis.BoundReached || (e.Sign == analysis.Good) != (want != "") {
			t.Errorf("with %s the ending is %+v, want the achievement %q at a bound, and a tick only with one", versions, e, want)
		}
	}
}
