//go:build long

package integration

import (
	"net/http"
	"strings"
	"testing"
)

// summariesOf returns the texts that Share copies on a Report: in Jira's markup, and in Markdown.
func summariesOf(t *testing.T, id string) (all []string) {
	t.Helper()
	for _, field := range shareMenu(read(t, "/s/"+id+"/about")).find("textarea.copy").each() {
		all = append(all, field.exactText())
	}
	if len(all) != 2 {
		t.Fatalf("the Report of %s has %d summaries, want 2", id, len(all))
	}
	return all
}

func TestTicketsRunPointsToTheSummary(t *testing.T) {
	for link, want := range map[string]string{
		"/s/hdds-17458?k=15&p=report":                "/s/hdds-17458/about#evidence",
		"/s/hdds-17458?v=om1.wait.om2.wait&p=report": "/s/hdds-17458/about#evidence",
		"/s/hdds-17458?p=control":                    "",
		"/s/hdds-17458?e=a1":                         "",
	} {
		if got := hrefOf(read(t, link), "share-summary"); got != want {
			t.Errorf("Share on %s links to the summary at %q, want %q", link, got, want)
		}
	}
}

func TestPastedSummaryHoldsNoSingleRun(t *testing.T) {
	site := serve(t, "")
	for _, summary := range summariesOf(t, "hdds-17458") {
		answer := give(t, site, "/import", "", summary, "")
		if answer.StatusCode != http.StatusBadRequest {
			t.Errorf("a pasted summary gets the status %d, want %d", answer.StatusCode, http.StatusBadRequest)
		}
		if page := body(t, answer); !strings.Contains(page, "holds no single run") {
			t.Errorf("the answer to a pasted summary does not say that it holds no single run: %.600s", text(page))
		}
	}
}
