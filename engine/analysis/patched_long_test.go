//go:build long

package analysis_test

import (
	"math/rand/v2"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/explore/results"
)

// TestLargePatchedOutlookIsKnown makes random runs in each Jira report's own setup, and replays them patched.
func TestLargePatchedOutlookIsKnown(t *testing.T) {
	for id, needsAbstraction := range map[string]bool{
		"hdds-17458": false, "hdds-17579": false, "hdds-16810": false, "hdds-16804": true, "hdds-16832": true,
	} {
		setups := results.ReportSetups(engine.Find(reports(), id))
		random := rand.New(rand.NewPCG(1, 2))
		isAbstract := false
		for range 40 {
			run := randomRun(random, setups[0].Machine(), nil, 1+random.IntN(40))
			o := resultOf(setups[1], run).Outlook()
			if o == nil || o.Failure == analysis.FailureUnknown {
				t.Fatalf("%s after %v: the outlook is %+v, want a known one", id, run, o)
			}
			isAbstract = isAbstract || o.Conclusion.IsAbstract
		}
		if isAbstract != needsAbstraction {
			t.Errorf("%s: an outlook rests on an abstraction: %v, want %v", id, isAbstract, needsAbstraction)
		}
	}
}
