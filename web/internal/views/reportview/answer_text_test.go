package reportview

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/fix"
	"interleave/scenarios/hdds16804"
	"interleave/scenarios/hdds16832"
	"interleave/scenarios/hdds17579"
)

func TestTextWithoutGapsNamesBounds(t *testing.T) {
	for _, s := range []*engine.Scenario{hdds16804.Scenario(), hdds16832.Scenario()} {
		patched, _ := s.Patched()
		if text := answerOf(t, s).Text(jiraMarkup(), ""); !strings.Contains(text, s.Bounds(patched)) {
			t.Errorf("the text lacks %q:\n%s", s.Bounds(patched), text)
		}
	}
}

func TestTextWithoutLinkReplaysNewFindings(t *testing.T) {
	all := reports()
	command := regexp.MustCompile(`viz step ".*"`)
	for _, s := range all {
		a := answerOf(t, s)
		var want []string
		for _, p := range a.points() {
			if p.IsNew && p.hasRun() && p.Short != "-" && (p.Kind != fix.Note || p.Short != "") {
				want = append(want, p.Run.String())
			}
		}
		slices.Sort(want)
		for _, markup := range []ticketMarkup{jiraMarkup(), markdownMarkup()} {
			var got []string
			for _, line := range command.FindAllString(a.Text(markup, ""), -1) {
				pasted, _ := address.Paste(all, line)
				run, err := pasted.State(all)
				if err != nil {
					t.Fatalf("reading the command %s from the text: %v", line, err)
				}
				got = append(got, run.String())
			}
			slices.Sort(got)
			if !slices.Equal(got, want) {
				t.Errorf("%s: the commands replay %q, want %q", s.ID, got, want)
			}
			if command.MatchString(a.Text(markup, "https://example.org")) {
				t.Errorf("%s has commands beside its link", s.ID)
			}
		}
	}
}

func TestTextListsNoteOnFixAsFixed(t *testing.T) {
	text := answerOf(t, hdds17579.Scenario()).Text(jiraMarkup(), "")
	if !regexp.MustCompile(topicFixes.label() + `:.*BUCKET_NOT_FOUND`).MatchString(text) {
		t.Error(text)
	}
}
