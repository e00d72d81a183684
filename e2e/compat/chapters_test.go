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

// numbered are links of releases in which chapters had numbers: a chapter, or the way back to
// one from a step.
var numbered = regexp.MustCompile(`^/s/([^/?]+)(?:/walk/|\?.*\bt=)(\d+)`)

var named = regexp.MustCompile(`data-chapter="([^"]*)"`)

// TestChapterNumbers: a link with the number of a chapter opens the chapter that has taken the
// number over. Where none has, the page says that it shows the nearest one.
func TestChapterNumbers(t *testing.T) {
	site := server(t, nil)
	links := 0
	eachRelease(t, func(t *testing.T, dir string) {
		for _, l := range records[link](t, dir, "links.jsonl") {
			m := numbered.FindStringSubmatch(l.Link)
			if m == nil {
				continue
			}
			links++
			want, exact := successor(t, m[1], m[2])
			status, _, page := open(t, site, l.Link, "text/html")
			is := strings.Contains(page, "/walk/"+want) // the way back
			if shown := named.FindStringSubmatch(page); shown != nil {
				is = shown[1] == want || !exact
			}
			if status != http.StatusOK || !is || exact == strings.Contains(page, "of an older walkthrough") {
				t.Errorf("%s answers %d, and does not lead to %s; the number is that of this chapter: %v", l.Link, status, want, exact)
			}
		}
	})
	if links == 0 {
		t.Error("no link has the number of a chapter")
	}
}

// successor reads from the file of a walkthrough which chapter has taken a number over. The name
// is empty if none has. Without any such chapter, numbers are places.
func successor(t *testing.T, id, number string) (name string, exact bool) {
	t.Helper()
	contents, err := walk.Open(engine.Find(models(), id))
	n, bad := strconv.Atoi(number)
	if err != nil || bad != nil {
		t.Fatal(err, bad)
	}
	places := true
	for _, a := range contents.Abouts {
		if slices.Contains(a.Was, n) {
			return a.Name, true
		}
		places = places && len(a.Was) == 0
	}
	if places && n <= len(contents.Abouts) {
		return contents.Abouts[n-1].Name, true
	}
	return "", false
}
