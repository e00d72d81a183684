//go:build long

package scenarios_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/teach/challenge"
)

// TestEndingsOfRandomRuns leaves presets at random steps, with any version and one other setting.
func TestEndingsOfRandomRuns(t *testing.T) { testEndingsOfRandomRuns(t, 1) }

func testEndingsOfRandomRuns(t *testing.T, runs int) {
	for _, s := range listed() {
		random := rand.New(rand.NewPCG(45, 3))
		var more []enginetest.Run
		for range runs {
			run := enginetest.RandomRun(s, random)
			more = append(more, enginetest.Run{Setup: run.Setup.Label(), Events: s.Codes(run.Schedule)})
		}
		withoutPresets := *s // the lint has read those
		withoutPresets.Presets = nil
		for _, fault := range enginetest.EndingFaults(&withoutPresets, more) {
			t.Errorf("%s: a random run has a faulty ending: %s", s.ID, fault)
		}
	}
}

func TestEndingFaults(t *testing.T) {
	s := *engine.Find(listed(), "etcd-13766")
	s.Ending = func(engine.Setup) engine.Ending {
		return engine.Ending{Rules: []engine.RuleEnding{
			{Name: "no-skip", Threat: func(engine.Moment) string { panic("no member") }},
			{Name: "atomic", IsCause: true}, {Name: "no-skips"}, {Name: "no-skip"}, {Name: "all-committed", IsCause: true},
		}}
	}
	faults := strings.Join(enginetest.EndingFaults(&s, nil), "\n")
	for _, want := range []string{"Threat panics", `"no-skips", but no setup`, `"no-skip" twice`, `"all-committed" is marked as a cause`} {
		if !strings.Contains(faults, want) {
			t.Errorf("%q is not among the faults:\n%s", want, faults)
		}
	}
}

// TestChallengeIsNotSolvedByLaterFailure stops the rejected fix just before its OM terminates.
func TestChallengeIsNotSolvedByLaterFailure(t *testing.T) {
	s := engine.Find(listed(), "hdds-17458")
	parsed, _ := s.Challenge("fewest")
	events, _ := s.Schedule("a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.s1.f1.a2.a2.a2.a2")
	for version, want := range map[string]bool{"om2=cache-over-db": false, "om2=wait": true} {
		setup, _ := s.Setup(version)
		if got := challenge.Judge(parsed, setup, engine.Replay(setup.Machine(), events), challenge.Taken{}); got.Solved != want {
			t.Errorf("%s comes to %+v, want Solved = %v", version, got, want)
		}
	}
}
