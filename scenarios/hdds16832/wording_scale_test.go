package hdds16832

import (
	"math/rand/v2"
	"regexp"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
)

// TestReportScaleHasOneNumbering wants no reason that numbers an entry, since guards do not count log indexes.
func TestReportScaleHasOneNumbering(t *testing.T) {
	numbered := regexp.MustCompile(`entr(y|ies) \d|full: \d`)
	s, random := Scenario(), rand.New(rand.NewPCG(1, 2))
	for runs := 0; runs < 40; {
		run := enginetest.RandomRun(s, random)
		if !run.Setup.Is("scale", "report") {
			continue
		}
		runs++
		m := run.Setup.Machine()
		for _, step := range engine.Replay(m, run.Schedule).Steps {
			for e := range m.Events() {
				if _, _, reason := m.Step(step.State, e); numbered.MatchString(reason) {
					t.Fatalf("%s, in %s: %s", run.Setup.Words(), s.Codes(run.Schedule), reason)
				}
			}
		}
	}
}
