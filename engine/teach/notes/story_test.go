package notes_test

import (
	"bytes"
	"html"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/yuin/goldmark"

	"interleave/engine/enginetest"
	"interleave/engine/story"
	"interleave/engine/teach/notes"
	"interleave/engine/teach/notestest"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios/hdds17458"
)

// visible returns the characters of some HTML that a reader sees, without spaces and backticks.
func visible(page string) string {
	page = regexp.MustCompile(`</?(p|pre|code|br)( dir="\w+")?>`).ReplaceAllString(page, "")
	return strings.ReplaceAll(strings.Join(strings.Fields(html.UnescapeString(page)), ""), "`", "")
}

// TestDraftScenarioAcceptsStory gives a draft scenario the file of random notes. Each chapter must have
// the state and the words of its note.
func TestDraftScenarioAcceptsStory(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	for range 20 {
		s := hdds17458.Scenario()
		stops := notestest.Random(random, "k=0&p=report", "k=10&p=report", "k=15&p=report", "v=om1.wait.om2.wait&k=15&p=report", "e=a2").Stops(s)
		text, err := notes.Story(s, stops)
		if err != nil {
			t.Fatal(err)
		}
		s.Draft = true
		s.Stories = fstest.MapFS{"walk.txt": {Data: []byte(text)}}
		w, err := walkthrough.Read(s)
		if err != nil {
			t.Fatalf("reading the exported story: %v\n%s", err, text)
		}
		if faults := enginetest.WalkthroughFaults(s, w); faults != nil {
			t.Fatalf("the exported story has the faults %q, want none:\n%s", faults, text)
		}
		if story, err := story.Parse("walk", text); err != nil || story.Format() != text || len(w.Chapters) != len(stops) {
			t.Fatalf("the file is not in the form of a story with %d chapters: %v\n%s", len(stops), err, text)
		}
		for i, c := range w.Chapters {
			var b bytes.Buffer
			if err := goldmark.Convert([]byte(c.Shown.Text), &b); err != nil {
				t.Fatal(err)
			}
			cells, _ := c.Shown.Told()
			stop := stops[i]
			if want := strings.TrimSpace(stop.PlainTitle()); c.Title != want {
				t.Fatalf("chapter %d has the title %q, want %q", c.N, c.Title, want)
			}
			want := visible(notes.HTML(stop.Text))
			if got := visible(b.String()); got != want {
				t.Fatalf("chapter %d has the text %q, want %q", c.N, got, want)
			}
			if !stop.IsOn(c.Shown.Address) {
				t.Fatalf("chapter %d shows %s, want the run of the note %+v", c.N, c.Shown.Address, stop.Note)
			}
			if c.Shown.Address.Step != stop.State.Step {
				t.Fatalf("chapter %d shows step %d, want %d", c.N, c.Shown.Address.Step, stop.State.Step)
			}
			if (len(cells) > 0) != (len(stop.Places) > 0) {
				t.Fatalf("chapter %d shows the cells %v, want some exactly if its note has places: %v", c.N, cells, stop.Places)
			}
		}
	}
}

func TestTitleOfNoteIsNoMarkup(t *testing.T) {
	const title = `{{experiment x}} [[a]] *b* <i> \*`
	s := hdds17458.Scenario()
	text, err := notes.Story(s, notes.Draft{Notes: []notes.Note{{Title: title, Text: "x", At: "e=a1"}}}.Stops(s))
	if err != nil {
		t.Fatal(err)
	}
	s.Draft = true
	s.Stories = fstest.MapFS{"walk.txt": {Data: []byte(text)}}
	contents, err := walkthrough.Open(s)
	if err != nil {
		t.Fatal(err)
	}
	if contents.Questions != 0 {
		t.Errorf("the walkthrough has %d questions, want none:\n%s", contents.Questions, text)
	}
	w, err := walkthrough.Read(s)
	if err != nil {
		t.Fatal(err)
	}
	if got := w.Chapters[0].Title; got != title {
		t.Errorf("the chapter has the title %q, want %q", got, title)
	}
}
