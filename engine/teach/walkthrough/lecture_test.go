package walkthrough_test

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/hdds17579"
)

const twoBugs = `# Two bugs

{{bug hdds-17579 | not-found timing}}
Another beginning.

{{bug hdds-17458 | timing summary}}

## Waiting
{{beside hdds-17458 summary | A caption.}}
{{beside hdds-17579 not-found}}

Before.

? Which ends?
- The bucket = hdds-17458 | It stays.
- The key = hdds-17579

After.
`

// openLecture returns a lecture with the given text, which HDDS-17458 has.
func openLecture(t *testing.T, text string) *walkthrough.Lecture {
	t.Helper()
	host := *hdds17458.Scenario()
	walk, err := fs.ReadFile(host.Stories, "walk.txt")
	if err != nil {
		t.Fatal(err)
	}
	host.Stories = fstest.MapFS{"walk.txt": {Data: walk}, "lectures/two.txt": {Data: []byte(text)}}
	return walkthrough.Lectures([]*engine.Scenario{&host, hdds17579.Scenario()})[0]
}

func readStop(t *testing.T, s walkthrough.Stop) *walkthrough.Walkthrough {
	t.Helper()
	w, err := s.Read()
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// The file is saved as on Windows.
func TestLecture(t *testing.T) {
	l := openLecture(t, "\ufeff"+strings.ReplaceAll(twoBugs, "\n", "\r\n"))
	if l.Mistake != nil {
		t.Fatal(l.Mistake)
	}
	var links []string
	for _, s := range l.Stops {
		links = append(links, s.At.String())
	}
	wantLinks := []string{
		"/s/hdds-17579/walk/two/not-found", "/s/hdds-17579/walk/two/timing",
		"/s/hdds-17458/walk/two/timing", "/s/hdds-17458/walk/two/summary", "/s/hdds-17458/walk/two/waiting",
	}
	if diff := cmp.Diff(wantLinks, links); diff != "" {
		t.Fatalf("the stops differ (-want +got):\n%s", diff)
	}
	if got, want := l.Minutes(), 1+4+4+1+4; got != want {
		t.Errorf("the lecture takes %d minutes, want %d", got, want)
	}

	whole, err := walkthrough.Read(hdds17579.Scenario())
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(whole.Chapters[0].Shown.Text, "\n\n")
	if got, want := readStop(t, l.Stops[0]).Chapters[0].Shown.Text, "Another beginning.\n\n"+rest; got != want {
		t.Errorf("the first bug begins with %q, want %q", got, want)
	}

	own := readStop(t, l.Stops[4]).Chapters[0]
	got := []string{own.Before.Text, own.Ask.Answer().Text, own.Shown.Text, own.Panels[0].Failure.Text}
	if diff := cmp.Diff([]string{"Before.", "The key", "After.", "A caption."}, got); diff != "" {
		t.Errorf("the texts of the lecture's own chapter differ (-want +got):\n%s", diff)
	}
}

// Markdown that only resembles a title or a command is no mistake.
func TestLectureMayUseMarkdown(t *testing.T) {
	const text = "### A subheading\n\n#1 is a [[bucket|pail]]!\n\n- A list"
	if err := openLecture(t, strings.Replace(twoBugs, "Before.", text, 1)).Check(); err != nil {
		t.Errorf("the lecture has the mistake %v, want none", err)
	}
}

func TestLectureMistakes(t *testing.T) {
	tests := []struct{ name, old, new, want string }{
		{name: "no title", old: "# Two bugs", new: "Two bugs", want: "1: a lecture begins with"},
		{name: "misspelt report", old: "bug hdds-17579", new: "bug hdds-17597", want: `3: there is no report "hdds-17597"`},
		{name: "misspelt chapter", old: "not-found timing", new: "not-found timnig", want: `3: the walkthrough of hdds-17579 has no chapter "timnig"`},
		{name: "no chapters", old: " | not-found timing", want: "3: write a report and its chapters"},
		{name: "chapter twice", old: "## Waiting", new: "## Summary", want: "8: the lecture has the chapter summary of hdds-17458 already"},
		{name: "nothing drawn", old: "## Waiting", new: "## Blank\n## Waiting", want: "8: a chapter draws either"},
		{name: "panel not taught", old: "hdds-17458 summary", new: "hdds-17458 purge", want: `9: the lecture teaches no chapter "hdds-17458 purge"`},
		{name: "unknown mark", old: "Another beginning", new: "{{om9}}", want: "4: {{om9}} cannot be filled in"},
		{name: "answer not drawn", old: "= hdds-17579", new: "= hdds-16810", want: `14: the chapter draws no report "hdds-16810"`},
		{name: "the tail disagrees", old: " | It stays.", want: `14: the answer "The bucket" is wrong`},
		{name: "no right answer", old: "= hdds-17579", new: "= hdds-17458 | No.", want: "14: in 0 of the answers"},
		{name: "no answers", old: "- The bucket", new: "The bucket", want: "14: the question has 0 answers"},
		{name: "unknown mark in a caption", old: "A caption", new: "{{om9}}", want: "9: {{om9}} cannot be filled in"},
		{name: "unknown term", old: "Another beginning", new: "[[bukcet|buckets]]", want: "4: the glossary has no [[bukcet]]"},
		{name: "open term", old: "Another beginning", new: "A [[bucket", want: "4: a mark is not closed"},
		{name: "open mark", old: "Another beginning", new: "{{om1} lags", want: "4: a mark is not closed"},
		{name: "command", old: "Before.", new: "> run to 5", want: "12: a lecture has no commands"},
		{name: "move", old: "Before.", new: "! Click it.", want: "12: a lecture has no commands"},
		{name: "title of another level", old: "Before.", new: "### Next\n{{chapter next}}", want: "12: the title of a chapter begins"},
		{name: "title without a space", old: "Before.", new: "##Next", want: "12: the title of a chapter begins"},
		{name: "indented title", old: "Before.", new: " ## Next", want: "12: the title of a chapter begins"},
		{name: "two names", old: "Before.", new: "{{chapter one}}\n{{chapter two}}", want: "13: the chapter has a name already"},
		{name: "indented bug", old: "{{bug hdds-17458", new: " {{bug hdds-17458", want: "6: this mark begins its line"},
		{name: "question below a bug", old: "Another beginning.", new: "? Why?", want: "4: only text may follow"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			err := openLecture(t, strings.Replace(twoBugs, test.old, test.new, 1)).Check()
			if want := "lectures/two.txt:" + test.want; err == nil || !strings.HasPrefix(err.Error(), want) {
				t.Errorf("the error is %v, want %s", err, want)
			}
		})
	}
}

// A replay takes as long as a hundred pages, so a server leaves it to the tests where it can.
func TestTestedLectureIsNotPlayed(t *testing.T) {
	lecture := openLecture(t, strings.Replace(twoBugs, "Before.", "{{om9}} lags.", 1))
	lecture.Host.TestedLectures = []string{lecture.Name}
	if err := lecture.Check(); err != nil {
		t.Errorf("Check returns %v, want nil, since only a replay finds that mistake", err)
	}
	if lecture.Play() == nil {
		t.Error("Play returns nil, want the mistake of the mark")
	}
}
