//go:build long

package author

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"interleave/cmd/viz/cli"
	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/verdict"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
	"interleave/web"
)

// wantOutput runs a command on a model, checks its exit code and some parts of its output, and returns that.
func wantOutput(t *testing.T, model engine.Scenario, command string, wantCode int, wants ...string) string {
	t.Helper()
	var out strings.Builder
	load := func() []*engine.Scenario { return []*engine.Scenario{kit.Ready(model)} }
	if code := cli.Main(t.Context(), load, append(strings.Fields(command), model.ID), strings.NewReader(""), &out, &out); code != wantCode {
		t.Errorf("%s: exit code %d, want %d\n%s", command, code, wantCode, &out)
	}
	for _, want := range wants {
		if !strings.Contains(out.String(), want) {
			t.Errorf("%s does not say %q:\n%s", command, want, &out)
		}
	}
	return out.String()
}

func withEnding(edit func(*engine.Ending)) engine.Scenario {
	s := finishedModel()
	s.Ending = func(setup engine.Setup) engine.Ending {
		e := ending(setup)
		edit(&e)
		return e
	}
	return s
}

func assertPointer(s engine.State) string { return kit.Only(s.(*state).IsDown(0), "crashes") }

func TestPanicInDeclaration(t *testing.T) {
	for name, edit := range map[string]func(*engine.Ending){
		"Scenario.Ending":       func(*engine.Ending) { panic("oops") },
		"Ending.Spent":          func(e *engine.Ending) { e.Spent = assertPointer },
		"Ending.Halted":         func(e *engine.Ending) { e.Halted = assertPointer },
		"Ending.IsInconclusive": func(e *engine.Ending) { e.IsInconclusive = func(engine.Moment) bool { panic("oops") } },
		"Ending.Well":           func(e *engine.Ending) { e.Well = func(engine.Moment) string { panic("oops") } },
	} {
		model := withEnding(edit)
		a := replay(t, model, "patched", wrongFlush+".x2.r2.a2")
		if verdict.OfEnding(a).Own().Sign == analysis.Good || verdict.Of(a).Own().Sign == analysis.Good || a.Extended.Convergence() >= 0 {
			t.Errorf("%s panics, and the run has a ✓", name)
		}
		wantOutput(t, model, "step -p report", 4, name, "mistakes_test.go:")
		wantOutput(t, model, "check", 1, name)
	}
}

func TestPanicInStateAhead(t *testing.T) {
	model := withEnding(func(e *engine.Ending) {
		e.Spent = func(s engine.State) string {
			if now := s.(state); now.IsDown(2) {
				panic("oops")
			}
			return ""
		}
	})
	for _, events := range []string{"", ".x3"} {
		run := replay(t, model, "shipped", wrongFlush+events)
		o := run.Outlook()
		if o.Panic == nil {
			t.Errorf("after %q, the outlook has no failure, want one", events)
		}
		if verdict.Of(run).Own().Sign == analysis.Good {
			t.Errorf("after %q, the outlook has the good sign, want another sign", events)
		}
		if label := o.Labels["crash:om3"]; label != 0 {
			t.Errorf("after %q, crash:om3 has the label %v, want none", events, label)
		}
	}
}

func TestPageReportsPanic(t *testing.T) {
	for name, edit := range map[string]func(*engine.Ending){
		"Ending.Spent":     func(e *engine.Ending) { e.Spent = assertPointer },
		"RuleEnding.Patch": func(e *engine.Ending) { e.Rules[0].Patch = func(engine.Moment) string { panic("oops") } },
	} {
		site := web.New(web.Config{Scenarios: []*engine.Scenario{kit.Ready(withEnding(edit))}, Log: slog.New(slog.DiscardHandler), Patience: 20})
		t.Cleanup(func() { _ = site.Shutdown(t.Context()) })
		w := httptest.NewRecorder()
		site.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/s/hdds-16125?p=report", nil))
		if w.Code != http.StatusOK || !strings.Contains(w.Body.String(), name) {
			t.Errorf("the page has the status %d, want 200 and a word about %s", w.Code, name)
		}
	}
}

func TestCheckWarnsOfAllAtOnce(t *testing.T) {
	if out := wantOutput(t, finishedModel(), "check --all", 1); strings.Contains(out, "warning") {
		t.Errorf("a model without a mistake gets a warning:\n%s", out)
	}
	wantOutput(t, firstModel(), "check", 1, "Holds")

	model := finishedModel(func(s *spec) {
		for i, property := range s.Rules {
			s.Rules[i].Fails = func(s *state) engine.Reason {
				reason := property.Fails(s)
				reason.Text = strings.Replace(reason.Text, "@ om", "@ n", 1)
				return reason
			}
		}
		restart := s.Restart
		s.Restart = func(t turn) { restart(t); t.Message("leader", t.Name(), "hello") }
		s.Show = func(t turn, c *cluster.Card) { show(t, c); c.Blame("agree", "db") }
		s.Timeline.InWindow = func(*state, int8) bool { panic("no window") }
	})
	model.Race = func(at engine.Moment) engine.Race { r := race(at); r.First = nil; return r }
	model.Stories = editedWalkthrough("{{om2}} applies", "{{om7}} applies", "{{om2}} crashes", "{{om8}} crashes", "om2=fixed", "om2=mended")
	wants := []string{
		"Race.First", `"n2/cache"`, `"n1/flushed"`, `"leader"`, `"agree"`, "no window",
		"walk.txt:6:", "walk.txt:15:", "walk.txt:38:",
	}
	wantOutput(t, model, "check --all", 1, wants...)
	wantOutput(t, model, "check --setup patched", 0, wants...)
	if out := wantOutput(t, model, "check --json", 1); strings.Contains(out, wants[0]) {
		t.Errorf("an oversight has changed the JSON: %s", out)
	}
	wantOutput(t, model, "list", 0, "walk.txt:6:")
}

func TestDraftWarnsOfSlipsInAnEffect(t *testing.T) {
	for _, c := range []struct {
		name   string
		effect func(turn)
		want   string // a part of the only warning, or "" for none
	}{
		{name: "a sender in another case", effect: func(t turn) { t.Message("OM1", t.Name(), "hello") }, want: `write "om1"`},
		{name: "a receiver in another case", effect: func(t turn) { t.Message(t.Name(), "Om3", "hello") }, want: `write "om3"`},
		{name: "a class as the sender", effect: func(t turn) { t.Message("RaftServer", t.Name(), "hello") }},
		{name: "%d", effect: func(t turn) { t.Say("resumes after %d", t.Me.flushed) }, want: `"%d"`},
		{name: "%s", effect: func(t turn) { t.Say("resumes after %s", t.Me.flushed) }, want: `"%s"`},
		{name: "%v", effect: func(t turn) { t.Say("resumes after %v", t.Me.flushed) }, want: `"%v"`},
		{name: "a percentage", effect: func(t turn) { t.Say("is {0}% done", t.Me.db) }},
	} {
		t.Run(c.name, func(t *testing.T) {
			model := finishedModel(func(s *spec) {
				restart := s.Restart
				s.Restart = func(t turn) {
					restart(t)
					c.effect(t)
				}
			})
			model.Draft = true
			draft := kit.Ready(model)
			got := draft.Oversights()
			if want := min(len(c.want), 1); len(got) != want {
				t.Fatalf("the oversights are %q, want %d", got, want)
			}
			if !strings.Contains(strings.Join(got, ""), c.want) {
				t.Errorf("the oversight is %q, want %s in it", got, c.want)
			}
			if draft.Warnings != nil {
				t.Errorf("the scenario's Warnings are %q, want none", draft.Warnings)
			}
			model.Draft = false
			model.Area = "Quota"
			if got := kit.Ready(model).Oversights(); got != nil {
				t.Errorf("outside a draft, the oversights are %q, want none", got)
			}
		})
	}
}

func TestDraftWarnsOfVerbInAReason(t *testing.T) {
	for text, wantWarnings := range map[string]int{"E%d is acknowledged": 1, "E{0} is acknowledged": 0} {
		model := finishedModel(func(s *spec) {
			fails := s.Rules[0].Fails
			s.Rules[0].Fails = func(s *state) engine.Reason {
				if fails(s).Well() {
					return engine.Reason{}
				}
				return engine.Because(text, 0)
			}
		})
		model.Draft = true
		got := kit.Ready(model).Oversights()
		if len(got) != wantWarnings {
			t.Errorf("with the reason %q, the oversights are %q, want %d", text, got, wantWarnings)
		}
		if wantWarnings > 0 && !strings.Contains(strings.Join(got, ""), "Because") {
			t.Errorf("the oversight is %q, want it to name Because", got)
		}
	}
}

func TestIncompleteRace(t *testing.T) {
	for want, edit := range map[string]func(*engine.Race){
		"Race.Step": func(r *engine.Race) { *r = engine.Race{} },
		"Race.First": func(r *engine.Race) {
			r.First = []string{"restart"}
			r.Rival = ""
		},
		"Race.Rival": func(r *engine.Race) { r.Rival = "swap:om2" },
		`"flush:n2"`: func(r *engine.Race) { r.Then = []string{"flush:n2"} },
		"Label":      func(r *engine.Race) { r.Label = "" },
		"oops":       func(*engine.Race) { panic("oops") },
	} {
		model := finishedModel()
		model.Race = func(at engine.Moment) engine.Race { r := race(at); edit(&r); return r }
		if got := kit.Ready(model).Oversights(); len(got) != 1 || !strings.Contains(got[0], want) {
			t.Errorf("the oversights are %q, want one about %s", got, want)
		}
	}
}

func TestCheckExplainsMissingFair(t *testing.T) {
	model := finishedModel(func(s *spec) { s.Steps[3].Fair = false })
	wantOutput(t, model, "check --setup patched", 1, "flush is not Fair")
	wantOutput(t, model, "check --all", 1, "flush is not Fair")
}

func TestLeftoverSetupNamesTheSwitches(t *testing.T) {
	model := firstModel()
	model.Setups[1].Set = "n*=fixed"
	wantOutput(t, model, "check", 4, "om1, om2, om3")
}
