package compat

import (
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/walk"
)

// numberedChapterLink matches a link to a chapter by number, or to a step that leads back to one.
var numberedChapterLink = regexp.MustCompile(`^/s/([^/?]+)(?:/walk/|\?.*\bt=)(\d+)`)

var chapterAttribute = regexp.MustCompile(`data-chapter="([^"]*)"`)

// TestChapterNumbers checks that a link with the number of a chapter opens the chapter that has
// taken the number over. Where none has, the page says that it shows the nearest one.
func TestChapterNumbers(t *testing.T) {
	site := newSite(t, nil)
	links := 0
	eachRelease(t, func(t *testing.T, dir string) {
		for _, l := range readRecords[linkRecord](t, dir, "links.jsonl") {
			m := numberedChapterLink.FindStringSubmatch(l.Link)
			if m == nil {
				continue
			}
			links++
			want, exact := chapterForNumber(t, m[1], m[2])
			status, _, page := fetch(t, site, l.Link, "text/html")
			leadsThere := strings.Contains(page, "/walk/"+want) // the way back
			if match := chapterAttribute.FindStringSubmatch(page); match != nil {
				leadsThere = match[1] == want || !exact
			}
			if status != http.StatusOK || !leadsThere || exact == strings.Contains(page, "of an older walkthrough") {
				t.Errorf("%s answers %d, and does not lead to %s; the number is that of this chapter: %v", l.Link, status, want, exact)
			}
		}
	})
	if links == 0 {
		t.Error("no link has the number of a chapter")
	}
}

// chapterForNumber returns the name of the chapter that has taken over a number, or "" if none
// has. If no chapter declares an old number, numbers are positions.
func chapterForNumber(t *testing.T, id, number string) (name string, exact bool) {
	t.Helper()
	contents, err := walk.Open(engine.Find(testScenarios(), id))
	n, parseErr := strconv.Atoi(number)
	if err != nil || parseErr != nil {
		t.Fatal(err, parseErr)
	}
	byPosition := true
	for _, a := range contents.Abouts {
		if slices.Contains(a.Was, n) {
			return a.Name, true
		}
		byPosition = byPosition && len(a.Was) == 0
	}
	if byPosition && n <= len(contents.Abouts) {
		return contents.Abouts[n-1].Name, true
	}
	return "", false
}

// chapterForName returns the chapter that declares itself the successor of one that a link has shown,
// or else the same name.
func chapterForName(t *testing.T, link, name string) string {
	t.Helper()
	id, _, _ := strings.Cut(strings.TrimPrefix(link, "/s/"), "/")
	if s := engine.Find(testScenarios(), id); s != nil {
		contents, err := walk.Open(s)
		if err != nil {
			t.Fatal(err)
		}
		if i := slices.IndexFunc(contents.Abouts, func(a walk.About) bool { return slices.Contains(a.WasNamed, name) }); i >= 0 {
			return contents.Abouts[i].Name
		}
	}
	return name
}
