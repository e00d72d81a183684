package compat

import (
	"encoding/json"
	"html"
	"net/http"
	"net/http/httptest"
	"strconv"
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
	var found []difference
	for _, r := range releases(t) {
		site := newSite(t, openStore(t, copyData(t, r.dir)))
		for _, l := range readRecords[linkRecord](t, r.dir, "links.jsonl") {
			l.checkPage(t, site)
			if l.Cells != nil {
				was, now := l.states(t, site)
				found = append(found, compareValues(r.name, "link "+l.Link, was, now)...)
			}
		}
	}
	checkAccepted(t, found, "link")
}

func (l linkRecord) checkPage(t *testing.T, site *web.Site) {
	t.Helper()
	status, mediaType, page := fetch(t, site, l.Link, "text/html")
	if status != http.StatusOK || mediaType != l.Type {
		t.Errorf("%s answers %d with %s, it was 200 with %s", l.Link, status, mediaType, l.Type)
		return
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

// states returns the values of the state that a link has shown, and of the one that it shows now.
func (l linkRecord) states(t *testing.T, site *web.Site) (was, now map[string]string) {
	t.Helper()
	run := fetchRun(t, site, l.Link)
	var codes []string
	missed := 0
	for _, s := range run.Steps {
		codes = append(codes, s.Code)
		if !s.Happened {
			missed++
		}
	}
	was = map[string]string{"events": l.Events, "ahead": l.Ahead, "missed": strconv.Itoa(len(l.Missed))}
	now = map[string]string{"events": strings.Join(codes, "."), "ahead": strings.Join(run.Ahead, "."), "missed": strconv.Itoa(missed)}
	// Only the cells that both states have are compared, because a board may grow.
	addCells := func(key string, before map[string]string, view runjson.View) {
		both := 0
		for _, c := range view.Cells {
			if value, ok := before[c.Key]; ok {
				path := key + "[" + c.Key + "]"
				was[path], now[path], both = value, c.Value, both+1
			}
		}
		if both*2 < len(before) {
			t.Errorf("%s: only %d of %d cells are still there", l.Link, both, len(before))
		}
	}
	addCells("cells", l.Cells, run.View)
	switch {
	case l.Second == nil:
	case run.Second == nil:
		t.Errorf("%s does not compare two runs any more", l.Link)
	default:
		addCells("second", l.Second, fetchRun(t, site, run.Second.Link).View)
	}
	return was, now
}
