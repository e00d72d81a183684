//go:build long

package integration

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
)

// paste sends a file as the text of the form, and returns the path of its page.
func paste(t *testing.T, h http.Handler, name string) string {
	t.Helper()
	r := post(h, "/import", url.Values{"text": {trace(t, "forms/"+name)}})
	if r.StatusCode != http.StatusSeeOther {
		t.Fatalf("%s answers %d, want 303: %s", name, r.StatusCode, text(body(t, r)))
	}
	return r.Header.Get("Location")
}

func TestPagesSayOnlyWhatTheFileKnows(t *testing.T) {
	h := taking(t, nil)
	for _, c := range []struct{ file, query, says, lacks string }{
		{"quint-console.txt", "", "Invariant oneHolder is violated in step 3.", "seems to be cut"},
		{"quint-test-passed.itf.json", "", "The test passed", "violated:"},
		{"eval.out", "", "index 3 of tuple", "unexpected exception"},
		{"cut.out", "", "States after state 4 may be missing.", "violated in step 3"},
		{"torn.ndjson", "", "1 line is left out (line 3)", "No property is violated"},
		{"continue.out", "-2", "Invariant Shut is violated in step 2.", "This is trace 1"},
		{"stopped.dot", "?e=s2", "No successor in this file.", "nothing to do"},
	} {
		page := text(body(t, get(h, paste(t, h, c.file)+c.query)))
		if !strings.Contains(page, c.says) || strings.Contains(page, c.lacks) {
			t.Errorf("%s: want %q and not %q in %s", c.file, c.says, c.lacks, page)
		}
	}
	if r := get(h, paste(t, h, "continue.out")+"-6"); r.StatusCode != http.StatusNotFound {
		t.Errorf("a trace that the file lacks answers %d", r.StatusCode)
	}
}

func TestCheckPageHasNoVerdictWithoutProperties(t *testing.T) {
	h := taking(t, nil)
	for _, name := range []string{"torn.ndjson", "stopped.dot"} {
		at := paste(t, h, name) + "/check"
		post(h, at, url.Values{"do": {"search"}})
		page := await(t, h, at, "The search is complete.")
		wantText(t, "the Check page of "+name, page, "has no properties to check.")
		wantNoText(t, "the Check page of "+name, page, "Every property holds")
	}
}
