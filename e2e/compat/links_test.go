package compat

import (
	"encoding/json"
	"html"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"interleave/engine/runjson"
	"interleave/web"
)

// linkRecord is a link and what it showed in its release.
type linkRecord struct {
	Link string `json:"link"`
	Type string `json:"type"` // media type of the response

	Chapter  string `json:"chapter"`  // name of the chapter shown, if recorded
	Question string `json:"question"` // text of the question field, if recorded

	Says []string `json:"says"` // texts that the link itself holds, such as those of notes

	// These fields describe the state shown. Cells is nil for other kinds of page.
	Events string            `json:"events"` // codes up to the step shown
	Ahead  string            `json:"ahead"`  // codes after it
	Missed []int             `json:"missed"` // steps that did not happen
	Cells  map[string]string `json:"cells"`
	Second map[string]string `json:"second"` // cells of the second run
}

// TestLinks checks that each link of a release still opens and shows the same state.
func TestLinks(t *testing.T) {
	eachRelease(t, func(t *testing.T, dir string) {
		site := newSite(t, openStore(t, copyData(t, dir)))
		for _, l := range readRecords[linkRecord](t, dir, "links.jsonl") {
			status, mediaType, page := fetch(t, site, l.Link, "text/html")
			if status != http.StatusOK || mediaType != l.Type {
				t.Errorf("%s answers %d with %s, it was 200 with %s", l.Link, status, mediaType, l.Type)
				continue
			}
			if m := chapterAttribute.FindStringSubmatch(page); l.Chapter != "" && (m == nil || m[1] != chapterForName(t, l.Link, l.Chapter)) {
				t.Errorf("%s does not show the chapter %s", l.Link, l.Chapter)
			}
			if l.Question != "" && !strings.Contains(html.UnescapeString(page), `value="`+l.Question+`"`) {
				t.Errorf("%s does not show the question %s", l.Link, l.Question)
			}
			for _, text := range l.Says {
				if !strings.Contains(html.UnescapeString(page), text) {
					t.Errorf("%s does not say %q", l.Link, text)
				}
			}
			if l.Cells != nil {
				l.checkState(t, site)
			}
		}
	})
}

// fetch follows redirects and returns the last response.
func fetch(t *testing.T, site *web.Site, link, accept string) (status int, mediaType, text string) {
	t.Helper()
	for range 5 {
		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, link, nil)
		r.Header.Set("Accept", accept)
		w := httptest.NewRecorder()
		site.ServeHTTP(w, r)
		next := w.Header().Get("Location")
		if next == "" {
			mediaType, _, _ = strings.Cut(w.Header().Get("Content-Type"), ";")
			return w.Code, mediaType, w.Body.String()
		}
		link = next
	}
	t.Fatalf("%s redirects again and again", link)
	return 0, "", ""
}

// fetchRun returns the run that a link opens.
func fetchRun(t *testing.T, site *web.Site, link string) (r struct {
	Steps []struct {
		N        int
		Code     string
		Happened bool
	}
	Ahead  []string
	View   runjson.View
	Second *struct{ Link string }
}) {
	t.Helper()
	status, _, text := fetch(t, site, link, "application/json")
	if err := json.Unmarshal([]byte(text), &r); status != http.StatusOK || err != nil {
		t.Errorf("%s as JSON answers %d: %.200s, %v", link, status, text, err)
	}
	return r
}

func (l linkRecord) checkState(t *testing.T, site *web.Site) {
	t.Helper()
	now := fetchRun(t, site, l.Link)
	var codes []string
	missed := 0
	for _, s := range now.Steps {
		codes = append(codes, s.Code)
		if !s.Happened {
			missed++
		}
	}
	if events, ahead := strings.Join(codes, "."), strings.Join(now.Ahead, "."); events != l.Events || ahead != l.Ahead || missed != len(l.Missed) {
		t.Errorf("%s has the events %s and then %s, %d of them impossible; it had %s and then %s, %d impossible", l.Link, events, ahead, missed, l.Events, l.Ahead, len(l.Missed))
	}
	checkCells(t, l.Link, now.View, l.Cells)
	if l.Second == nil {
		return
	}
	if now.Second == nil {
		t.Errorf("%s does not compare two runs any more", l.Link)
		return
	}
	checkCells(t, l.Link+", second run", fetchRun(t, site, now.Second.Link).View, l.Second)
}

// checkCells compares only the cells that both states have, because a board may grow.
func checkCells(t *testing.T, link string, now runjson.View, before map[string]string) {
	t.Helper()
	both := 0
	for _, c := range now.Cells {
		was, ok := before[c.Key]
		if !ok {
			continue
		}
		both++
		if was != c.Value {
			t.Errorf("%s: %s is %q, it was %q", link, c.Key, c.Value, was)
		}
	}
	if both*2 < len(before) {
		t.Errorf("%s: only %d of %d cells are still there", link, both, len(before))
	}
}
