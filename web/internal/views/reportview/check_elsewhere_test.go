package reportview

import (
	"html"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/report/assess"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
)

// modelThatFailsUnderLoad returns a model whose patch works only on all nodes once the setting "load" is on.
func modelThatFailsUnderLoad(edit func(*engine.Scenario)) *engine.Scenario {
	declared := clustertest.Declaration(clustertest.Options{})
	declared.Settings = []engine.Switch{kit.OnOff("load", "load", "the replicas are busy")}
	build := declared.Build
	declared.Build = func(setup engine.Setup) engine.Machine {
		if setup.Is("c2", "patched") && setup.Is("load", "on") && setup != patch.With(setup) {
			setup = patch.Without(setup)
		}
		return build(setup)
	}
	edit(&declared)
	return kit.Ready(declared)
}

// Versions that pass in the page's settings but fail in others get a warning, and a link to the run that fails.
func TestHeadlineLeadsToFailureInOtherSettings(t *testing.T) {
	for _, c := range []struct {
		name string
		edit func(*engine.Scenario)
		want string
	}{
		{
			name: "the table has the settings",
			edit: func(s *engine.Scenario) { s.AnswerText = "table: busy replicas\n  settings load=on" },
			want: "But with busy replicas, e0 can be lost.",
		},
		{
			name: "only a declared setup has them",
			edit: func(s *engine.Scenario) {
				s.Setups = append(s.Setups, engine.NamedSetup{Name: "loaded", Set: "c2=patched load=on"})
			},
			want: "But with other settings, a property is violated.",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := modelThatFailsUnderLoad(c.edit)
			v := searchedView(t, s)
			v.Setup, _ = s.Setup("c2=patched")

			answer, _ := v.headlineAndReason()
			if want := (assess.Sign{Mark: "▲", Tone: assess.Warning, Says: "No order fails in these settings. " + c.want}); answer != want {
				t.Errorf("the headline is %+v, want %+v", answer, want)
			}
			loaded, _ := s.Setup("c2=patched load=on")
			violation, _ := v.Search(loaded).Result.Answer("durable")
			top, _, isFolded := strings.Cut(markupOf(t, v.Fragment()), `<details id="violations">`)
			if !isFolded {
				t.Fatal("the list of violations is not folded")
			}
			if link := v.watchURL(loaded, violation.Schedule); !strings.Contains(top, html.EscapeString(link)) {
				t.Errorf("the headline does not link to %s", link)
			}
		})
	}
}

// A failure in settings that the real system cannot have is no warning, and the list says why.
func TestAssumptionIsNoWarning(t *testing.T) {
	s := modelThatFailsUnderLoad(func(s *engine.Scenario) {
		s.AnswerText = "table: busy replicas\n  settings load=on\n  assumes the replicas are idle"
		s.Setups = append(s.Setups, engine.NamedSetup{Name: "loaded", Set: "c2=patched load=on"})
	})
	v := searchedView(t, s)
	v.Setup, _ = s.Setup("c2=patched")
	if answer, _ := v.headlineAndReason(); answer.Tone != assess.Good {
		t.Errorf("the headline is %+v, want the tone %q", answer, assess.Good)
	}
	if !strings.Contains(markupOf(t, v.Fragment()), `<details id="violations" open>`) {
		t.Error("the list of violations is not open")
	}
}

// The case of the patch itself has the patch's tone, although both of these have failures in other settings.
func TestCaseOfThePatchHasItsTone(t *testing.T) {
	for id, want := range map[string]assess.Tone{"hdds-17579": assess.Good, "hdds-16810": assess.Warning} {
		v := checkOf(t, id)
		if v.failuresElsewhere() == nil {
			t.Fatalf("%s has no failure in other settings", id)
		}
		if answer, _ := v.headlineAndReason(); answer.Tone != want {
			t.Errorf("the case of %s says %q, want the tone %q", id, answer, want)
		}
	}
}
