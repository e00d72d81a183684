package reportview

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"interleave/engine"
	"interleave/engine/fix"
	"interleave/scenarios/hdds16832"
	"interleave/scenarios/hdds17458"
)

// checkViewOf returns the check page of a setup, from stored results.
func checkViewOf(t *testing.T, s *engine.Scenario, choices string) checkView {
	t.Helper()
	setup, err := s.Setup(choices)
	if err != nil {
		t.Fatal(err)
	}
	return newCheckHandler(t, s).newView(httptest.NewRequest(http.MethodGet, "/", nil), setup)
}

func TestCheckCountsNoWaitAsFailure(t *testing.T) {
	for name, want := range map[string]fix.Tone{"wait-paused": fix.Neutral, "patched-om1": fix.Bad} {
		v := checkViewOf(t, hdds17458.Scenario(), name)
		if answer, because := v.headlineAndReason(); answer.Tone != want {
			t.Errorf("%s: the headline is %v (%s), want the tone %v", name, answer, because, want)
		}
		hasCross := false
		for _, a := range v.ownSearch().Result.Answers {
			hasCross = hasCross || v.ruleCell(v.Setup, a.Title).tone == "x"
		}
		if _, hasRun := v.counterexample(); hasCross != (want == fix.Bad) || hasRun != (want == fix.Bad) {
			t.Errorf("%s: a cell has ✕: %v, and there is a counterexample: %v; want both to be %v", name, hasCross, hasRun, want == fix.Bad)
		}
	}
}

func TestCheckIsNotGreenBesideStall(t *testing.T) {
	answer, because := checkViewOf(t, hdds16832.Scenario(), "patched cut=on").headlineAndReason()
	if answer.Tone != fix.Neutral {
		t.Errorf("the headline is %v (%s), want the tone %v", answer, because, fix.Neutral)
	}
	if answer.Says != mayStall {
		t.Errorf("the headline says %q (%s), want %q", answer.Says, because, mayStall)
	}
}

func TestWaitIsNoRegression(t *testing.T) {
	if setup, events, _ := hdds17458.Scenario().Preset("limit-paused"); isRegression(setup, events) {
		t.Error("the wait for a paused flush thread counts as a regression")
	}
}
