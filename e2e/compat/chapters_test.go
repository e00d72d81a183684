package compat

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
)

// numberedChapterLink matches a link to a chapter by number, or to a step that leads back to one.
var numberedChapterLink = regexp.MustCompile(`^/s/([^/?]+)(?:/walk/|\?.*\bt=)(\d+)`)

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

// chapterRecord is a link into a walkthrough, and what it showed in its release.
type chapterRecord struct {
	Link   string `json:"link"`
	Digest string `json:"digest"` // of the state
	Open   bool   `json:"open"`   // it has a guess, and the answer was not shown yet
}

var (
	runAttribute = regexp.MustCompile(`data-run="([^"]*)"`)
	changeNotice = regexp.MustCompile(`has changed since this link was made|of an older walkthrough`)
)
