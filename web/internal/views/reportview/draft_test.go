package reportview

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
)

func TestCommentDoesNotSpeakOfTheModelAuthorsModel(t *testing.T) {
	comment := searchedView(t, clustertest.Scenario(clustertest.Options{})).Share.Jira
	if want := "h3. LOGS-1, in a model: "; !strings.HasPrefix(comment, want) {
		t.Errorf("the comment is\n%s\nwant it to begin with %q", comment, want)
	}
}

// Without Bounds, nothing stands in for the size of a setup.
func TestCheckWithoutBounds(t *testing.T) {
	v := searchedView(t, clustertest.Scenario(clustertest.Options{}))
	details := plainWords(markupOf(t, v.searchDetails()))
	if want := "The search The search is complete."; !strings.HasPrefix(details, want) {
		t.Errorf("the details are %q, want them to begin with %q", details, want)
	}
	if want := "states were checked)"; !strings.Contains(details, want) {
		t.Errorf("the details are %q, want them to contain %q", details, want)
	}
}

// A draft may lack almost anything. Both pages and their comments still say what its searches have found.
func TestOddDraftsAreJudged(t *testing.T) {
	patchBySetting := func(s *engine.Scenario) {
		s.Settings = append(s.Settings, kit.OnOff("guard", "guard", "a purge is idempotent"))
		s.Setups = []engine.NamedSetup{{Name: "shipped"}, {Name: "patched", Set: "guard=on"}}
		build := s.Build
		s.Build = func(setup engine.Setup) engine.Machine {
			if setup.Is("guard", "on") {
				setup, _ = setup.Read("om*=idempotent")
			}
			return build(setup)
		}
	}
	for _, c := range []struct {
		name     string
		edit     func(*engine.Scenario)
		standing patch.Standing
		isFixed  bool // a confirmed point stands under "Fixed"
	}{
		{name: "no setups", edit: func(s *engine.Scenario) { s.Setups = nil }, standing: patch.NoPatch},
		{name: "no patch", edit: func(s *engine.Scenario) { s.Setups = s.Setups[:1] }, standing: patch.NoPatch},
		{name: "an empty patch", edit: func(s *engine.Scenario) { s.Setups[1].Set = "" }, standing: patch.NoPatch},
		{name: "the patch is a setting", edit: patchBySetting, standing: patch.NoPatch, isFixed: true},
		{name: "no setup shipped", edit: func(s *engine.Scenario) { s.Setups = s.Setups[1:] }, standing: patch.BugFixed, isFixed: true},
		{name: "no headline property", edit: func(s *engine.Scenario) { s.Presets[0].Headline = "" }, standing: patch.BugFixed},
		{name: "no preset", edit: func(s *engine.Scenario) { s.Presets = nil }, standing: patch.BugFixed},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := clustertest.Purge("", clustertest.WithoutSecondElection, c.edit)
			if s.Mistakes != nil {
				t.Fatal(s.Mistakes)
			}
			v := searchedView(t, s)
			if v.Answer.Standing != c.standing {
				t.Errorf("the standing is %v (%s), want %v", v.Answer.Standing, v.Answer.Headline(), c.standing)
			}
			if isFixed := len(v.Answer.pointsWith(patch.Fixed)) > 0; isFixed != c.isFixed {
				t.Errorf("something stands under Fixed: %v, want %v, in\n%s", isFixed, c.isFixed, v.Share.Markdown)
			}
			if markup := markupOf(t, v.Fragment()); strings.Contains(markup, `id="failure-table"`) != v.Answer.HasPatch() {
				t.Errorf("Check has a table of failures: %v, want %v", !v.Answer.HasPatch(), v.Answer.HasPatch())
			}
			report := aboutView{URLs: v.URLs, Scenario: s, Answer: v.Answer}
			headline := v.Answer.Headline().Says
			for name, text := range map[string]string{"the Report": wordsOf(t, report.Fragment(), "verdict"), "the comment": v.Share.Markdown} {
				if !strings.Contains(text, headline) {
					t.Errorf("%s says %q, want %q", name, text, headline)
				}
			}
		})
	}
}
