package compat

import (
	"encoding/json"
	"html"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/export/runjson"
	"interleave/engine/teach/walkthrough"
	"interleave/web"
)

// linkRecord is a link and what it showed in its release.
type linkRecord struct {
	Link string `json:"link"`
	Type string `json:"type"` // media type of the response

	Chapter  string `json:"chapter"`  // name of the chapter shown, if recorded
	Question string `json:"question"` // text of the question field, if recorded

	Says []string `json:"says"` // texts that follow from the link itself, such as those of notes

	// Page has data attributes of the page's view, such as its step, digest and tab. They tell the
	// state of a link with a moved event, which the JSON of its release ignored.
	Page map[string]string `json:"page"`

	// These fields describe the state in the link's JSON. Cells is nil for other kinds of page.
	Events string            `json:"events"` // codes up to the step shown
	Ahead  string            `json:"ahead"`  // codes after it
	Missed []int             `json:"missed"` // steps that did not happen
	Cells  map[string]string `json:"cells"`
	Second map[string]string `json:"second"` // cells of the second run
}

// TestRecentLinksOpen checks the page of every sixteenth link of the last release. TestLinks, which is long,
// has all links of all releases, and compares the states too.
func TestRecentLinksOpen(t *testing.T) {
	last := lastRelease(t)
	site := newSite(t, openStore(t, copyData(t, last.dir)))
	for i, l := range readRecords[linkRecord](t, last.dir, "links.jsonl") {
		if i%16 == 0 {
			l.checkPage(t, site)
		}
	}
}

var viewTag = regexp.MustCompile(`<div id="view"[^>]*>`)

func (l linkRecord) checkPage(t *testing.T, site *web.Site) {
	t.Helper()
	status, mediaType, page := fetch(t, site, l.Link, "text/html")
	if l.admitsRereading(page) {
		return // TestLinks compares its state, and accepted.txt has each difference
	}
	if status != http.StatusOK || mediaType != l.Type {
		t.Errorf("%s answers %d with %s, want 200 with %s", l.Link, status, mediaType, l.Type)
		return
	}
	if m := chapterAttribute.FindStringSubmatch(page); l.Chapter != "" && (m == nil || m[1] != chapterForName(t, l.Link, l.Chapter)) {
		t.Errorf("%s does not show the chapter %s", l.Link, l.Chapter)
	}
	if l.Question != "" && !strings.Contains(html.UnescapeString(page), `value="`+l.Question+`"`) {
		t.Errorf("%s does not show the question %s", l.Link, l.Question)
	}
	view := viewTag.FindString(page)
	for key, was := range l.Page {
		if key == "tab" && opensMovedContent(page, was) {
			continue
		}
		if key == "step" && l.correction() != "" && strings.Contains(l.Link, "&d=") {
			continue // the same state has another number: with another digest, the page would have a notice
		}
		if !strings.Contains(view, " data-"+key+`="`+was+`"`) {
			t.Errorf("%s had the %s %q, and now shows %.300s", l.Link, key, was, view)
		}
	}
	for _, text := range l.Says {
		if !strings.Contains(html.UnescapeString(page), text) {
			t.Errorf("%s does not say %q", l.Link, text)
		}
	}
}

var uploadOfLink = regexp.MustCompile(`^/s/file-([0-9a-f]+)`)

// correction says how a release has misread the file of the link, or returns "".
func (l linkRecord) correction() string {
	if m := uploadOfLink.FindStringSubmatch(l.Link); m != nil {
		return rereadUploads[m[1]]
	}
	return ""
}

const rereadNotice = "The reading of this file has changed"

// admitsRereading reports whether a page shows a file that was misread, with a notice about that.
func (l linkRecord) admitsRereading(page string) bool {
	return l.correction() != "" && viewTag.MatchString(page) && strings.Contains(page, rereadNotice)
}

// movedContent has, for a tab of 0.10, the markup of what links opened it for and another tab now holds.
var movedContent = map[string]string{"steps": `aria-label="all steps"`}

// opensMovedContent reports whether the open tab of a page has what has moved out of a former tab.
func opensMovedContent(page, formerTab string) bool {
	_, open, _ := strings.Cut(viewTag.FindString(page), ` data-tab="`)
	open, _, _ = strings.Cut(open, `"`)
	_, panel, _ := strings.Cut(page, `id="`+open+`-panel"`)
	panel, _, _ = strings.Cut(panel, `<details class="tab"`)
	content, hasMoved := movedContent[formerTab]
	return hasMoved && strings.Contains(panel, content)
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
		t.Errorf("%s as JSON answers %d: %.200s, %v; want 200 and valid JSON", link, status, text, err)
	}
	return r
}

var chapterAttribute = regexp.MustCompile(`data-chapter="([^"]*)"`)

// chapterForName returns the chapter that declares itself the successor of one that a link has shown,
// or else the same name.
func chapterForName(t *testing.T, link, name string) string {
	t.Helper()
	id, _, _ := strings.Cut(strings.TrimPrefix(link, "/s/"), "/")
	if s := engine.Find(testScenarios(), id); s != nil {
		contents, err := walkthrough.Open(s)
		if err != nil {
			t.Fatal(err)
		}
		if i := slices.IndexFunc(contents.Abouts, func(a walkthrough.About) bool { return slices.Contains(a.WasNamed, name) }); i >= 0 {
			return contents.Abouts[i].Name
		}
	}
	return name
}
