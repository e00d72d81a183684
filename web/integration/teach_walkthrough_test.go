//go:build long

package integration

import (
	"fmt"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/web"
)

// walkthroughSite serves HDDS-17458 with the walkthrough of testdata/lesson.
func walkthroughSite(t *testing.T) *web.Site {
	t.Helper()
	s := *engine.Find(listed(), "hdds-17458")
	s.Stories = os.DirFS("testdata/lesson")
	return start(t, web.Config{Scenarios: []*engine.Scenario{&s}})
}

// Each URL of a walkthrough shows its chapter, redirects to its canonical form, or says what is wrong
// with it.
func TestWalkthroughAnswers(t *testing.T) {
	const w = "/s/hdds-17458/walk"
	h := walkthroughSite(t)
	for _, c := range []struct {
		target string
		status int
		says   string // in the page, or the Location of a redirect
	}{
		{w, 200, "HDDS-17458A deleted bucket comes back"},
		{w + "/", 302, w},
		{w + "/harm", 200, "Chapter 1 of 6"},
		{w + "/Harm/", 302, w + "/harm"},
		{w + "/harm?answer=4b5a", 302, w + "/harm"},
		{w + "/harm?answer=shown", 302, w + "/harm"},
		{w + "/decides", 200, "Guess, then find out: Let om2 apply the next entry."},
		{w + "/decides?guess=5653", 200, "Now find out:"},
		{w + "/decides?guess=0000", 200, "The question has changed"},
		{w + "/decides?answer=4b5a", 200, "Right. The answer is:"},
		{w + "/decides?answer=5653", 200, "No. The answer is:"},
		{w + "/decides?answer=shown", 200, "The answer is:"},
		{w + "/decides?answer=0000", 200, "The question has changed"},
		{w + "/decides?k=11", 200, "Watch what happens."},
		{w + "/decides?k=10", 302, w + "/decides"},
		{w + "/decides?k=14", 302, w + "/decides"},
		{w + "/decides?k=x", 400, "k is the number of a step"},
		{w + "/decides?answer=%3Cb%3E", 400, "can end with answer=, guess=, k= or d="},
		{w + "/patch?answer=shown", 200, "Now om2 waits for its flush."},
		{w + "/patch?k=17&answer=shown", 302, w + "/patch?answer=shown&k=17"},
		{w + "/patch?answer=shown&k=17", 200, "The OMs differ. Watch what happens."},
		{w + "/patch?answer=shown&k=3", 302, w + "/patch?answer=shown"},
		{w + "/patch?guess=5653", 302, w + "/patch"},
		{w + "/summary", 200, "You can stop here."},
		{w + "/summary?k=0", 200, "The start"},
		{w + "/other-fix", 200, "For maintainers, 1 of 1"},
		{w + "/om1-deletes", 200, "The walkthrough has changed"},
		{w + "/decides?d=0000", 200, "The walkthrough has changed"},
		{w + "/decides?d=00", 400, "d has four characters"},
		{w + "/short", 302, w + "/harm"},
		{w + "/short/decides?answer=shown", 302, w + "/decides?answer=shown"},
		{w + "/short/patch", 302, w + "/patch"},
		{w + "/1", 200, "The walkthrough has changed"},
		{w + "/08?answer=5653", 200, "No. The answer is:"},
		{w + "/99", 200, "This link is for chapter 99 of an older walkthrough, so you see the nearest one."},
		{w + "/0", 404, "A chapter of a walkthrough has a name"},
		{w + "/nothing", 404, `has no chapter "nothing"`},
		{"/s/hdds-1/walk/1", 404, `no report "hdds-1"`},
		{"/s/hdds-17458?k=14&p=report&t=decides", 200, "Back to the walkthrough"},
		{"/s/hdds-17458?t=7", 302, "/s/hdds-17458?t=deletes"},
		{"/s/hdds-17458?t=om1-deletes", 302, "/s/hdds-17458?t=deletes"},
		{"/s/hdds-17458?t=short.deletes", 302, "/s/hdds-17458?t=deletes"},
		{"/s/hdds-17458?t=short.", 302, "/s/hdds-17458?t=short"},
		{"/s/hdds-17458?t=nothing", 302, "/s/hdds-17458"},
		{"/s/hdds-17458?t=99", 200, "This link is from chapter 99 of an older walkthrough"},
		{"/s/hdds-17458/go?p=report&t=deletes&to=k.14", 302, "/s/hdds-17458?k=14&p=report&t=deletes"},
	} {
		r := get(h, c.target)
		if r.StatusCode != c.status {
			t.Errorf("%s answers %d, want %d", c.target, r.StatusCode, c.status)
			continue
		}
		if c.status == http.StatusFound {
			if got := r.Header.Get("Location"); got != c.says {
				t.Errorf("%s leads to %s, want %s", c.target, got, c.says)
			}
			continue
		}
		if page := text(body(t, r)); !strings.Contains(page, c.says) {
			t.Errorf("%s does not say %q", c.target, c.says)
		}
	}
}

// TestChapters checks that each chapter is filled in, and that its diagram has what it speaks of and
// its move. An answer leads to a page, and its outcome to the state that shows it.
func TestChapters(t *testing.T) { testChapters(t, firstCase) }

func testChapters(t *testing.T, p portion) {
	t.Parallel()
	h := serve(t, "")
	for _, s := range casesOf(p, listed()) {
		if !walkthrough.Has(s) {
			continue
		}
		w, err := walkthrough.Read(s)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range w.Chapters {
			target := fmt.Sprintf("/s/%s/walk/%s", s.ID, c.Name)
			page := body(t, get(h, target))
			wantNoText(t, target, page, "{{")
			if term := regexp.MustCompile(`\[\[[A-Za-z]`).FindString(page); term != "" {
				t.Errorf("%s has a term that is not filled in, beginning with %q", target, term)
			}
			hasTitle := strings.Contains(page, "> "+c.Title+" <") || strings.Contains(page, ">"+c.Title+"<")
			if !hasTitle {
				t.Errorf("%s lacks its title %q", target, c.Title)
			}
			const highlighted = ".place.front, .place.in-focus, .undrawn"
			if cells, _ := c.First().Told(); len(cells) > 0 && !has(page, highlighted) {
				t.Errorf("%s shows none of %v", target, cells)
			}
			if hasControl := strings.Contains(page, `your-move`); hasControl != (c.Move != nil) {
				t.Errorf("%s has a control on its diagram: %v, want %v", target, hasControl, c.Move != nil)
			}
			if c.Ask == nil {
				continue
			}
			for _, o := range c.Ask.Choices[:1] {
				answered := get(h, target+"?answer="+o.Key)
				if page := body(t, answered); answered.StatusCode != 200 || strings.Contains(page, "{{") || !strings.Contains(page, "you said this") {
					t.Errorf("%s?answer=%s answers %d, or not what was said", target, o.Key, answered.StatusCode)
				}
				if o.Where == "" {
					continue
				}
				if r := get(h, o.At.String()); r.StatusCode != 200 {
					t.Errorf("%s: the outcome %s leads to %s, which answers %d; want 200", target, o.Text, o.At, r.StatusCode)
				}
			}
		}
	}
}

// TestVoteMovesToAnotherCell checks that while a class votes on one cell of an experiment, each other open cell leads
// to a vote on itself.
func TestVoteMovesToAnotherCell(t *testing.T) {
	const chapter = "/s/hdds-17458/walk/timing"
	h := serve(t, "")
	first := mustFind(t, body(t, get(h, chapter)), ".trial.untried").idsAfter("try-")[0]
	voting := body(t, get(h, chapter+"?guess="+first))
	for _, cell := range mustFind(t, voting, ".trial[data-vote]:not([aria-current])").each() {
		link := cell.attr("data-vote")
		got := mustFind(t, body(t, get(h, link)), ".trial[aria-current]").attr("id")
		if want := cell.attr("id"); got != want {
			t.Errorf("%s asks about the cell %s, want %s", link, got, want)
		}
	}
}

// TestWorksheet checks that it has only the questions, and the answers last. The speaker's notes
// have the answer beside the question, and the moves.
func TestWorksheet(t *testing.T) {
	const why = "It takes the marker for a snapshot."
	h := walkthroughSite(t)
	sheet, answers, _ := strings.Cut(body(t, get(h, "/s/hdds-17458/walk")), `id="solutions"`)
	if n := strings.Count(sheet, "data-stage="); n != 1 || strings.Contains(answers, "data-stage=") {
		t.Errorf("the worksheet of one question has %d diagrams, want 1 in the question and none in the answer", n)
	}
	sheet = text(sheet)
	answers = text(answers)
	if strings.Contains(sheet, why) || !strings.Contains(answers, why) || !strings.Contains(answers, "B: CONTAINS_SNAPSHOT") {
		t.Errorf("the worksheet has its answers in another place than the end:\n%s\nand then\n%s", sheet, answers)
	}
	if !regexp.MustCompile(`4 · om2 has not flushed.*Next: om2.*What does om2 return\?.*Terms.*Delete marker`).MatchString(sheet) {
		t.Errorf("the worksheet lacks the glossary, the question or the move:\n%s", sheet)
	}
	notes := text(body(t, get(h, "/s/hdds-17458/notes")))
	for _, has := range []string{"4 min", "Common mistake", why, "Patch om2."} {
		if !strings.Contains(notes, has) {
			t.Errorf("the speaker's notes lack %q", has)
		}
	}
}

// TestNothingAhead checks that no page before the answer to a question gives it away.
func TestNothingAhead(t *testing.T) {
	h := walkthroughSite(t)
	for chapter, want := range map[string]int{"harm": 0, "decides?k=13": 0, "decides": 1, "decides?guess=5653": 1} {
		_, page, _ := strings.Cut(body(t, get(h, "/s/hdds-17458/walk/"+chapter)), "<main")
		page, _, _ = strings.Cut(page, "</main>")
		if n := strings.Count(text(page), "CONTAINS_SNAPSHOT"); n != want || strings.Contains(page, "claim 10") {
			t.Errorf("%s has the answer %d times, want %d and no claim", chapter, n, want)
		}
	}
	answered := body(t, get(h, "/s/hdds-17458/walk/decides?answer=5653"))
	if link := find(answered, "a:matches(^See a run)").attr("href"); !strings.Contains(link, "skip-marker") {
		t.Errorf("the wrong answer leads to %q, want the version in which it is right", link)
	}
	for _, tells := range []string{"claim 10", "you said this"} {
		if !strings.Contains(answered, tells) {
			t.Errorf("the page of the answered question lacks %q", tells)
		}
	}
}

// If a walkthrough has a mistake, a chapter's page names it with its file and line. The start page
// still works.
func TestMistake(t *testing.T) {
	s := *engine.Find(listed(), "hdds-17458")
	s.Stories = fstest.MapFS{"walk.txt": {Data: []byte("# W\n\n## A\n\nText.\n\n> preset reprot\n")}}
	h := start(t, web.Config{Scenarios: []*engine.Scenario{&s}})
	r := get(h, "/s/hdds-17458/walk/a")
	wantStatus(t, "a chapter with a mistake", r.StatusCode, http.StatusUnprocessableEntity)
	wantText(t, "the error page", text(body(t, r)), `stories/walk.txt:7: preset reprot: hdds-17458 has no preset "reprot"`)
	if r := get(h, "/"); r.StatusCode != http.StatusOK {
		t.Errorf("the start page answers %d, want 200", r.StatusCode)
	}
}

// TestStripsOfAWalkthroughKeepTheAnswer checks that the story does not explain what the walkthrough is about to ask.
func TestStripsOfAWalkthroughKeepTheAnswer(t *testing.T) {
	for query, explains := range map[string]bool{"&i=15": true, "&t=summary": true, "&t=summary&i=15": false} {
		page := body(t, get(reading(), "/s/hdds-17458?k=15&p=report"+query))
		if !strings.Contains(page, `class="beats"`) || strings.Contains(page, `data-topic="patch"`) != explains {
			t.Errorf("%s: want a story, which explains the patch: %v", query, explains)
		}
	}
}

func TestSpeakerGetsEachCellExplainedOnce(t *testing.T) {
	if cells := captures(read(t, "/s/hdds-16804/notes"), `<b>([^<]* · [^<:]*):`); len(cells) != 9 {
		t.Errorf("the notes explain %q, want the nine cells of the grid", cells)
	}
}
