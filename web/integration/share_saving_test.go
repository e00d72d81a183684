//go:build long

package integration

import (
	"net/http"
	"strings"
	"testing"
)

// The Share menu offers the export formats. An export is sent as a file named after its run, and an
// invalid request is explained.
func TestExport(t *testing.T) {
	h := serve(t, "http://viz.example.org/class/")
	page := body(t, get(h, "/class/s/hdds-17458?k=15&p=report"))
	parts := []string{
		`formaction="/class/s/hdds-17458/export"`,
		`<option value="markdown">Markdown</option>`,
		`<option value="shiviz">`,
	}
	for _, part := range parts {
		if !strings.Contains(page, part) {
			t.Errorf("the page does not have %s", part)
		}
	}
	r := get(h, "/class/s/hdds-17458/export?k=15&p=report&format=markdown")
	wantStatus(t, "the Markdown export", r.StatusCode, http.StatusOK)
	wantText(t, "the Markdown export", body(t, r), "<http://viz.example.org/class/s/hdds-17458?m=")
	const prefix, suffix = `attachment; filename="hdds-17458-report-`, `.md"`
	if got := r.Header.Get("Content-Disposition"); !strings.HasPrefix(got, prefix) || !strings.HasSuffix(got, suffix) {
		t.Errorf("the file is sent as %s, want %s…%s", got, prefix, suffix)
	}
	for target, says := range map[string]string{
		"/s/hdds-17458/export?format=word":         `There is no format "word": it is one of text, jira,`,
		"/s/hdds-17458/export?format=text&e=a1.q9": `has no event "q9"`,
	} {
		if r := get(h, target); r.StatusCode != http.StatusBadRequest || !strings.Contains(text(body(t, r)), says) {
			t.Errorf("%s answers %d, without %s", target, r.StatusCode, says)
		}
	}
}
