//go:build long

package cli

import (
	"strings"
	"testing"

	"interleave/engine/patchspec"
)

const unreviewed = "maintainer has reviewed"

func TestEachReportSaysWhoHasReviewedIt(t *testing.T) {
	for _, s := range testScenarios() {
		if got := patchspec.Words(s.AnswerText, patchspec.Review); !strings.Contains(got, unreviewed) {
			t.Errorf("%s has the review %q, want %q in it", s.ID, got, unreviewed)
		}
	}
}

// Whatever carries a finding of the model out of the program has the warning, and has it once.
func TestOutputsSayOnceThatNoMaintainerHasReviewedThem(t *testing.T) {
	const id, finding = "hdds-13086", "/s/hdds-13086?p=limit"
	server := newPageServer(t)
	search := []string{"check", id, "--setup", "patched", "--max-states", "10"}
	outputs := map[string]string{
		"viz check":        runViz(search...).stdout,
		"viz check --json": runViz(append(search, "--json")...).stdout,
		"viz step --brief": runViz("step", finding, "--brief").stdout,
		"viz list":         runViz("list", "hdds-16810").stdout,
		"the picture":      verdictInPicture(t, finding).says,
	}
	for _, format := range []string{"jira", "markdown"} {
		outputs["viz export --format "+format] = mustRun(t, exitOK, "export", finding, "--format", format)
	}
	// A saved page has a <main> for each version, and shows one at a time.
	outputs["a saved page"], _, _ = strings.Cut(mustRun(t, exitOK, "export", finding, "--format", "html"), "</main>")
	for _, name := range []string{"check", "about"} {
		page := server.page(t, "/s/"+id+"/"+name)
		jira, markdown := commentsOf(t, page)
		outputs[name] = textOf(page.Find("main"))
		outputs[name+", for Jira"] = jira
		outputs[name+", in Markdown"] = markdown
	}
	for name, text := range outputs {
		if got := strings.Count(strings.Join(strings.Fields(text), " "), unreviewed); got != 1 {
			t.Errorf("%s says %q %d times, want once", name, unreviewed, got)
		}
	}
}
