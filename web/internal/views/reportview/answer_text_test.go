package reportview

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/address"
	"interleave/engine/patchspec"
	"interleave/engine/report/assess"
	"interleave/engine/sentences"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/testdata/clustertest"
)

func TestTextWithoutLinkReplaysNewFindings(t *testing.T) {
	all := reports()
	command := regexp.MustCompile(`viz step ".*"`)
	for _, s := range all {
		a := answerOf(t, s)
		var want []string
		for _, p := range a.Points {
			if p.IsNew() && p.HasRun() && !p.IsFurtherCase() && (p.Kind() != patchspec.Note || p.Value("short") != "") {
				want = append(want, p.Run.String())
			}
		}
		slices.Sort(want)
		for _, markup := range []ticketMarkup{jiraMarkup(), markdownMarkup()} {
			var got []string
			for _, line := range command.FindAllString(commentOf(a, markup, ""), -1) {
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
			if command.MatchString(commentOf(a, markup, "https://example.org")) {
				t.Errorf("%s has commands beside its link", s.ID)
			}
		}
	}
}

func TestTextListsNoteOnFixAsFixed(t *testing.T) {
	text := checkOf(t, "hdds-17579").Share.Jira
	if !regexp.MustCompile(`Fixed:.*BUCKET_NOT_FOUND`).MatchString(text) {
		t.Errorf("the comment does not list that write as fixed:\n%s", text)
	}
}

func TestText(t *testing.T) {
	s := hdds17458.Scenario()
	s.Compared = ""
	s.AnswerText = "reproduced: a [b|c] *d*\n  preset report\nfixes: e\n  preset reverse\n"
	a := answerOf(t, s)
	const site = "https://example.org/s/hdds-17458/about"
	for _, c := range []struct {
		markup    ticketMarkup
		url, want string
	}{
		{jiraMarkup(), site, `* *Reproduced:* a \[b\|c\] \*d\*.`},
		{markdownMarkup(), site, `- **Reproduced:** a \[b\|c\] \*d\*.`},
		{markdownMarkup(), site, "(" + site + ")"},
		{jiraMarkup(), "", "h3. HDDS-17458"},
	} {
		if got := commentOf(a, c.markup, c.url); !strings.Contains(got, c.want) {
			t.Errorf("the text lacks %s:\n%s", c.want, got)
		}
	}
}

func TestTextMarksOtherEvidence(t *testing.T) {
	x := patchspec.Statement{Says: "x"}
	for want, p := range map[string]patch.Point{
		"x":                 {Statement: patchspec.Statement{Says: "long", Lines: []string{"short x"}}, Real: patch.RealRun{Build: "Ozone 9"}},
		"x (on Ozone 8)":    {Statement: x, Real: patch.RealRun{Build: "Ozone 8"}},
		"x (model only)":    {Statement: x},
		"x (not confirmed)": {Statement: x, Doubt: "no search has ended yet"},
	} {
		if got := describePoint(p, "Ozone 9"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// The table is that of a model, so a comment also says which of its failures real Ozone has shown.
func TestCommentHasTheEvidenceForAStatedLimit(t *testing.T) {
	text := checkOf(t, "hdds-17579").Share.Jira
	for _, want := range []string{"stale linearizable reads on a follower;", "(HDDS-16794) (model only)"} {
		if !strings.Contains(text, want) {
			t.Errorf("the comment lacks %q:\n%s", want, text)
		}
	}
}

func TestCommentNamesTheBoundsOfItsSearch(t *testing.T) {
	for _, s := range reports() {
		want := jiraMarkup().escape(sentences.Capitalize(assess.Scope(PatchedSetup(s))))
		if text := checkOf(t, s.ID).Share.Jira; want == "" || !strings.Contains(text, want) {
			t.Errorf("the comment on %s lacks the bounds %q:\n%s", s.ID, want, text)
		}
	}
}

// A comment is read in a tracker, so what follows its table and its list of fixes must stay short.
func TestCommentIsShort(t *testing.T) {
	for _, s := range reports() {
		c := comment{reportAnswer: checkOf(t, s.ID).Answer, ticketMarkup: jiraMarkup(), url: "https://example.org"}
		if words := len(strings.Fields(c.formatPoints() + c.describeMethod())); words > 325 {
			t.Errorf("%s: the findings and the evidence have %d words, want at most 325", s.ID, words)
		}
	}
}

func TestCommentOnADraftHasTheCounterexampleThatNobodyStates(t *testing.T) {
	a := searchedView(t, clustertest.Purge("")).Answer
	text := commentOf(a, jiraMarkup(), "")
	for _, want := range []string{
		"with “leader changes: 2” | – not searched | ✕ fails |",
		a.RowsWith(patch.NotFixed)[0].Patched().Run.String(),
		"holds in the settings of the setup “patched”",
		"Never release. Was not searched",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the comment lacks %q:\n%s", want, text)
		}
	}
}
