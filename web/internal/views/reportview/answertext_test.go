package reportview

import (
	"strings"
	"testing"

	"interleave/scenarios/hdds17458"
)

func TestText(t *testing.T) {
	s := hdds17458.Scenario()
	s.Compared = ""
	s.Answer = "reproduced: a [b|c] *d*\n  preset report\nfixes: e\n  preset reverse\n"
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
		if got := a.Text(c.markup, c.url); !strings.Contains(got, c.want) || strings.Contains(got, "Interleave") != (c.url != "") {
			t.Errorf("the text lacks %s:\n%s", c.want, got)
		}
	}
}

func TestTextMarksOtherEvidence(t *testing.T) {
	for want, p := range map[string]answerPoint{
		"x":                 {Says: "long", Short: "x", Real: realRun{Build: "Ozone 9"}},
		"x (on Ozone 8)":    {Says: "x", Real: realRun{Build: "Ozone 8"}},
		"x (model only)":    {Says: "x"},
		"x (not confirmed)": {Says: "x", Doubt: notChecked},
	} {
		if got := p.ticketClause("Ozone 9"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// A summary says what was searched: the bounds of the main search, or else the search of the ticket's setup.
func TestSummaryNamesItsSearch(t *testing.T) {
	for _, s := range reports() {
		if s.Draft {
			continue
		}
		a := answerOf(t, s)
		summary := a.Text(markdownMarkup(), "")
		namesBounds := strings.Contains(summary, "Bounds of the main search")
		namesOwnSetup := strings.Contains(summary, markdownMarkup().escape(a.OwnSetup))
		if namesBounds == namesOwnSetup {
			t.Errorf("the summary of %s names the bounds: %t, and the ticket's setup: %t, want exactly one", s.ID, namesBounds, namesOwnSetup)
		}
	}
}
