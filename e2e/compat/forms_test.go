package compat

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"testing"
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
				t.Errorf("%s answers %d, want a redirect to %s", f.Form, w.Code, f.Link)
			} else if was := replayedNote.ReplaceAllString(f.Link, ""); was != link {
				found = append(found, difference{r.name, "form " + f.Form, "link", was, link})
			}
		}
	}
	checkAccepted(t, found, "form")
}

// replayedNote matches the part of a link that only says "Replayed from the start…", which pages do not add.
var replayedNote = regexp.MustCompile(`&replayed=\d+`)
