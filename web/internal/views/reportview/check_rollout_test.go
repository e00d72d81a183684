package reportview

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore/checkplan"
	"interleave/engine/report/assess"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/testdata/clustertest"
)

// The advice says that a node does not need the patch only together with the bounds in which that is true.
// Here om1 is the first leader, so it needs the patch only if it can be elected again.
func TestNodeIsSparedOnlyWithinNamedBounds(t *testing.T) {
	declarePartial := func(s *engine.Scenario) {
		s.Setups = append(s.Setups[:2], engine.NamedSetup{Name: "partial", Set: "om2=patched om3=patched elections=2"})
	}
	for _, c := range []struct {
		name, answer string
		edit         func(*engine.Scenario)
		wantAdvice   string
	}{
		{
			name: "no search has more elections", edit: clustertest.WithoutSecondElection,
			wantAdvice: "Only om2 and om3 need the patch, within these bounds: leader changes: 1.",
		},
		{
			name: "the table has", edit: clustertest.WithoutSecondElection,
			answer:     "table: two leader changes; settings elections=2\ntable: om1 may need it too.",
			wantAdvice: "At least om2 and om3 need the patch. om1 may need it too.",
		},
		{
			name: "a declared setup of the row has", edit: declarePartial,
			wantAdvice: "At least om2 and om3 need the patch.",
		},
		{
			name: "a declared setup of the patch has", edit: func(*engine.Scenario) {},
			wantAdvice: "At least om2 and om3 need the patch.",
		},
	} {
		v := searchedView(t, clustertest.Purge(c.answer, c.edit))
		if got := wordsOf(t, v.Fragment(), "needed"); got != c.wantAdvice {
			t.Errorf("%s: the advice is %q, want %q", c.name, got, c.wantAdvice)
		}
	}
}

func TestAnotherBugDoesNotHideWhichNodeIsEnough(t *testing.T) {
	v := checkViewOf(t, engine.Find(reports(), "hdds-16832"), "")
	got := wordsOf(t, v.Fragment(), "needed")
	if want := "Only om1 "; !strings.HasPrefix(got, want) {
		t.Errorf("the advice is %q, want it to begin with %q", got, want)
	}
	if want := assess.Scope(PatchedSetup(v.Setup.Scenario())); !strings.Contains(got, want) {
		t.Errorf("the advice is %q, want it to name the bounds %q", got, want)
	}
}

func TestFailureSharedWithThePatchIsNotGreen(t *testing.T) {
	v := searchedView(t, clustertest.Purge("table: two leader changes; settings elections=2", clustertest.WithoutSecondElection))
	for name, want := range map[string]assess.Tone{"only om2 and om3": assess.Warning, "all": assess.Warning} {
		if got := rowNamed(t, v, name).searched[0]; got.Tone != want {
			t.Errorf("%s has %+v, want the tone %q", name, got, want)
		}
	}
	if got := v.gridView.rows[0].cells[checkplan.PatchColumn+1]; got.column != "Idempotent purge" || got.Sign != patch.Passes {
		t.Errorf("%q %s, want the idempotent purge to pass", got.column, got.Sign)
	}
	if answer := v.Answer.Headline(); answer.Tone != assess.Bad {
		t.Errorf("the answer is %v, want the tone %v", answer, assess.Bad)
	}
}

func TestMixedVersionsAreBlamedOnlyForWhatTheyAdd(t *testing.T) {
	const warning = "Do not upgrade one node at a time"
	v := searchedView(t, clustertest.Purge("fixes: x; search idempotent"))
	section := wordsOf(t, v.Fragment(), "candidate-1")
	for _, want := range []string{warning, "diverge", "only om1 and om3"} {
		if !strings.Contains(section, want) {
			t.Errorf("the section on the idempotent purge says %q, want it to contain %q", section, want)
		}
	}
	// A partial patch violates the property as the unpatched version does, and all nodes still agree.
	if got := wordsOf(t, v.Fragment(), "needed"); strings.Contains(got, warning) {
		t.Errorf("the advice on the patch is %q, want it without %q", got, warning)
	}
}

// TestPartialUpgradeThatViolatesAnotherProperty has a patch on om2 that relies on om1's.
func TestPartialUpgradeThatViolatesAnotherProperty(t *testing.T) {
	v := searchedView(t, clustertest.Purge("", clustertest.WithoutSecondElection, func(s *engine.Scenario) {
		build := s.Build
		s.Build = func(setup engine.Setup) engine.Machine {
			if setup.Is("om1", "shipped") && setup.Is("om2", "patched") {
				setup, _ = setup.With(engine.Assignment{Key: "om2", Choice: "never"})
			}
			return build(setup)
		}
	}))
	got := wordsOf(t, v.Fragment(), "needed")
	if want := "Do not upgrade one node at a time"; !strings.HasPrefix(got, want) {
		t.Errorf("the advice is %q, want it to begin with %q", got, want)
	}
	if want := "A purged key is released"; !strings.Contains(got, want) {
		t.Errorf("the advice is %q, want it to name the property %q", got, want)
	}
}
