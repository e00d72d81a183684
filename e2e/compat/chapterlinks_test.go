//go:build long

package compat

import (
	"html"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
)

// TestChapterNumbers checks that a link with the number of a chapter opens the chapter that has
// taken the number over. Where none has, the page says that it shows the nearest one.
func TestChapterNumbers(t *testing.T) { testChapterNumbers(t, 1) }

func testChapterNumbers(t *testing.T, most int) {
	site := newSite(t, nil)
	links := 0
	eachRelease(t, func(t *testing.T, dir string) {
		for _, l := range readRecords[linkRecord](t, dir, "links.jsonl") {
			m := numberedChapterLink.FindStringSubmatch(l.Link)
			if m == nil || links == most {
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
	contents, err := walkthrough.Open(engine.Find(testScenarios(), id))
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

// TestChapterStates checks that a link into a walkthrough shows the state that it showed in its release,
// or says that the walkthrough has changed. A guess never leads to the state behind the question.
func TestChapterStates(t *testing.T) {
	if found := changedChapters(t, 1); found != nil {
		t.Errorf("these links show another state without a notice: %v", found)
	}
}

// changedChapters opens the first links of each release, and returns those that have changed without a notice.
func changedChapters(t *testing.T, most int) []difference {
	type shown struct {
		digest    string
		hasNotice bool
	}
	site := newSite(t, nil)
	pages := map[string]shown{}
	open := func(link string) shown {
		if _, isKnown := pages[link]; !isKnown {
			_, _, page := fetch(t, site, link, "text/html")
			m := runAttribute.FindStringSubmatch(page)
			if m == nil {
				t.Fatalf("%s shows no chapter", link)
			}
			path, query, _ := strings.Cut(html.UnescapeString(m[1]), "?")
			at, err := address.Parse(testScenarios(), path, query)
			must(t, err)
			pages[link] = shown{engine.Replay(at.Setup.Machine(), at.Schedule[:at.Step]).View(at.Step).Digest(), changeNotice.MatchString(page)}
		}
		return pages[link]
	}
	var found []difference
	for _, r := range releases(t)[releaseIndex(t, "0.7"):] {
		records := readRecords[chapterRecord](t, r.dir, "chapters.jsonl")
		for _, was := range records[:min(most, len(records))] {
			now := open(was.Link)
			if chapter, _, _ := strings.Cut(was.Link, "?"); was.Open && now.digest != open(chapter).digest {
				t.Errorf("%s does not show the state before the answer", was.Link)
			}
			if now.digest != was.Digest && !now.hasNotice {
				found = append(found, difference{r.name, "chapter " + was.Link, "digest", was.Digest, now.digest})
			}
		}
	}
	return found
}

// numberedChapterLink matches a link to a chapter by number, or to a step that leads back to one.
var numberedChapterLink = regexp.MustCompile(`^/s/([^/?]+)(?:/walk/|\?.*\bt=)(\d+)`)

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
