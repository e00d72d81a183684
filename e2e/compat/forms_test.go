package compat

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"interleave/engine/address"
)

// formRecord is a request to the route /go, and the link to which its release redirected.
type formRecord struct{ Form, Link string }

// TestFormCommands checks that each command of a release leads to the same run and step.
// A page that needs another result must send a new command.
func TestFormCommands(t *testing.T) {
	var found []difference
	for _, r := range releases(t)[releaseIndex(t, "0.14"):] {
		site := newSite(t, openStore(t, copyData(t, r.dir)))
		for _, f := range readRecords[formRecord](t, r.dir, "forms.jsonl") {
			w := httptest.NewRecorder()
			site.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, f.Form, nil))
			link := w.Header().Get("Location")
			if link == "" {
				t.Errorf("%s answers %d, and led to %s", f.Form, w.Code, f.Link)
			} else if was, now := withoutNotes(f.Link), withoutNotes(link); was != now {
				found = append(found, difference{r.name, "form " + f.Form, "link", was, now})
			}
		}
	}
	checkAccepted(t, found, "form")
}

// withoutNotes returns a link without the parts that only add a notice to its page, such as "replayed".
func withoutNotes(link string) string {
	path, query, _ := strings.Cut(link, "?")
	query, _, _ = address.Strip(query)
	return path + "?" + query
}
