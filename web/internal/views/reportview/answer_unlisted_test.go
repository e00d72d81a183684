package reportview

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/report/fix"
	"interleave/engine/verdict/patch"
)

const saysNothingKnown = "nothing that we know of"

func hasPlaceholder(a reportAnswer) bool {
	return slices.ContainsFunc(a.points(), func(p answerPoint) bool { return p.Says == saysNothingKnown })
}

// failuresWithTwoElections returns the points whose runs violate the ticket's property with the patch.
func failuresWithTwoElections(a reportAnswer) []answerPoint {
	return slices.DeleteFunc(a.points(), func(p answerPoint) bool {
		return !p.hasRun() || p.Run.Setup != patch.With(p.Run.Setup) || !violates(p.Run.Setup, p.Run.Schedule, "once")
	})
}

func TestFailingSetupOfThePatchIsListed(t *testing.T) {
	for name, s := range map[string]*engine.Scenario{
		"declared":         purgeModel(""),
		"with other words": purgeModel("fixes: x; search patched"),
		"in the table":     purgeModel("table: two leader changes; settings elections=2", withoutSecondElection),
	} {
		a := searchedView(t, s).Answer
		listed := failuresWithTwoElections(a)
		if len(listed) != 1 || listed[0].line() != topicLeaves || listed[0].Method != bySearch {
			t.Errorf("%s: the failures are %+v, want exactly one, under %q and found by a search", name, listed, topicLeaves)
			continue
		}
		if hasPlaceholder(a) || a.Verdict.Tone != fix.Warning {
			t.Errorf("%s: the verdict is %v, above %+v, want a warning and no placeholder", name, a.Verdict, a.Lines)
		}
		if text := a.Text(jiraMarkup(), ""); !strings.Contains(text, "leader changes: 2") || !strings.Contains(text, listed[0].Run.String()) {
			t.Errorf("%s: the text for Jira lacks the setup or its counterexample:\n%s", name, text)
		}
	}
	if text := searchedView(t, purgeModel("")).Answer.Text(jiraMarkup(), ""); !strings.Contains(text, "holds (leader changes: 1)") {
		t.Errorf("what is fixed has no bound:\n%s", text)
	}
	if a := searchedView(t, purgeModel("", withoutSecondElection)).Answer; !hasPlaceholder(a) || a.Verdict.Tone != fix.Good {
		t.Errorf("without that setup, the verdict is %v, above %+v", a.Verdict, a.Lines)
	}
}

func TestCoveredSetupIsListedOnce(t *testing.T) {
	addLimit := func(s *engine.Scenario) {
		s.Presets = append(s.Presets, engine.Preset{
			Name:     "limit",
			Title:    "x",
			Headline: "once",
			Setup:    "patched-twice",
			Events:   "s1.e2.a2.s2.p2.e1.p1.a1.a1.a1.a1",
		})
	}
	for name, s := range map[string]*engine.Scenario{
		"by a stated limit": purgeModel("leaves: x; search patched-twice; kind limit"),
		"by a finding":      purgeModel("finds: x; search patched-twice"),
		"by a preset":       purgeModel("", addLimit),
	} {
		a := searchedView(t, s).Answer
		if listed := failuresWithTwoElections(a); len(listed) != 1 || listed[0].Says != "x" || hasPlaceholder(a) {
			t.Errorf("%s: the lines are %+v, want the failure once, as x, and no placeholder", name, a.Lines)
		}
	}
}

func TestSecondFixGetsAVerdict(t *testing.T) {
	declare := func(s *engine.Scenario) {
		half := engine.NamedSetup{Name: "half", Set: "om2=idempotent"}
		partial := engine.NamedSetup{Name: "partial", Set: "om2=patched om3=patched"}
		s.Setups = append(s.Setups, half, partial)
	}
	for evidence, wantDoubt := range map[string]string{
		"search idempotent":                "",
		"preset report; search idempotent": "",
		"search om*=idempotent":            "",
		"search half":                      "violates the property",
		"search om*=never":                 "A purged key is released",
		"search partial":                   "lacks the patch",
	} {
		a := searchedView(t, purgeModel("fixes: x; headline everything; "+evidence, declare)).Answer
		p := a.points()[slices.IndexFunc(a.points(), func(p answerPoint) bool { return p.Says == "x" })]
		if !strings.Contains(p.Doubt, wantDoubt) || (p.Doubt == "") != (wantDoubt == "") {
			t.Errorf("%s has the doubt %q, want %q", evidence, p.Doubt, wantDoubt)
		}
		if wantDoubt != "" {
			continue
		}
		if p.Method != bySearch || !p.hasRun() || !p.Run.Setup.Is("om1", "idempotent") {
			t.Errorf("%s rests on %q and links to %+v, want a search and a run with om1=idempotent", evidence, p.Method, p.Run)
		}
		if p.line() == topicFixes || p.ticketLine() == topicFixes || strings.Contains(a.Verdict.Says, "everything") {
			t.Errorf("%s counts for the patch, whose verdict is %q", evidence, a.Verdict.Says)
		}
	}
}

// TestOtherFirstNodeIsNoRegression has a run that fails in both versions. Its property names om1 unpatched, and om2 patched.
func TestOtherFirstNodeIsNoRegression(t *testing.T) {
	s := purgeModel("", func(s *engine.Scenario) { s.Setups[1].Set = "om1=idempotent" })
	events, _ := s.Schedule("s1.p1.e2.s2.p2.a1.a1.a1.a2.a2.a2")
	if !violates(PatchedSetup(s), events, "once") || isRegression(PatchedSetup(s), events) {
		t.Error("the run passes, or counts as a regression")
	}
}

func TestFailureWithoutAnAssumptionIsANote(t *testing.T) {
	s := purgeModel("table: two leader changes; settings elections=2; assumes a run ends with its term")
	v := searchedView(t, s)
	listed := failuresWithTwoElections(v.Answer)
	if len(listed) != 1 {
		t.Fatalf("the failures with two elections are %+v, want exactly one", listed)
	}
	if got := listed[0].Kind; got != fix.Note {
		t.Errorf("the failure with two elections has the kind %v, want %v", got, fix.Note)
	}
	if hasPlaceholder(v.Answer) {
		t.Error("the answer has a placeholder, want none")
	}
	if v.Answer.Verdict.Tone != fix.Good {
		t.Errorf("the verdict is %v, want the tone %v", v.Answer.Verdict, fix.Good)
	}
	twice, _ := s.Named("patched-twice")
	if v.Table.AssumptionOf(twice) == "" || v.Table.AssumptionOf(PatchedSetup(s)) != "" {
		t.Error("the assumption is not taken away by exactly those settings")
	}
}

func TestStoppedSearchStillShowsItsFailure(t *testing.T) {
	s := purgeModel("")
	twice, _ := s.Named("patched-twice")
	all := explore.Search(t.Context(), twice.Machine(), explore.Options{})
	stopped := explore.Search(t.Context(), twice.Machine(), explore.Options{MaxStates: all.States - 1})
	if got, ok := violationIn(stopped, "once"); stopped.Complete || !ok || !got.fails() {
		t.Errorf("%s gives %+v, want an incomplete search in which the property once fails", stopped.Summary(), got)
	}
}
