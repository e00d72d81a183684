package walkthroughview

import (
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios/hdds17458"
	"interleave/web/internal/page"
	"interleave/web/internal/replays"
	"interleave/web/internal/urls"
)

// walkthroughs returns a function that opens a chapter of the walkthrough for tests.
func walkthroughs(t *testing.T) func(chapter string) shownChapter {
	t.Helper()
	return walkthroughsIn(t, os.DirFS("../../../integration/testdata/lesson"))
}

func walkthroughsIn(t *testing.T, stories fs.FS) func(chapter string) shownChapter {
	t.Helper()
	s := *hdds17458.Scenario()
	s.Stories = stories
	whole, err := walkthrough.Read(&s)
	if err != nil {
		t.Fatal(err)
	}
	all := []*engine.Scenario{&s}
	fail := func(f *engine.Panic) { t.Error(f) }
	view := View{URLs: urls.New("", all, fail), Replays: replays.New(), OnPanic: fail, pictures: &knownPictures}
	return func(chapter string) shownChapter {
		path, query, _ := strings.Cut(chapter, "?")
		at, err := address.ParseChapter(all, "/s/hdds-17458/walk/"+path, query)
		if err != nil {
			t.Fatal(err)
		}
		return view.newShownChapter(whole, at)
	}
}

// TestLinkToStrips covers a directive that only other modules' walkthroughs use.
func TestLinkToStrips(t *testing.T) {
	const text = "# Title\n\n## Race\n{{chapter race}}\n\nText.\n{{strips report 15 | Other moments}}\n\n> preset report at 3\n"
	html := rendered(t, walkthroughsIn(t, fstest.MapFS{"walk.txt": {Data: []byte(text)}})("race").takeaway())
	for _, want := range []string{`href="/s/hdds-17458?k=15&amp;p=report`, "i=15", "=race", ">Other moments</a>"} {
		if !strings.Contains(html, want) {
			t.Errorf("%s lacks %s", html, want)
		}
	}
}

func TestPlaybackRange(t *testing.T) {
	open := walkthroughs(t)
	for chapter, want := range map[string]playback{
		"harm":                 {from: 15, to: 15},
		"log":                  {from: 0, to: 0, showsStart: true},
		"deletes":              {from: 0, to: 11},
		"decides":              {from: 11, to: 14},
		"decides?answer=shown": {from: 14, to: 15},
		"patch":                {from: 15, to: 15},
		"patch?answer=shown":   {from: 15, to: 21, showsStart: true},
		"summary":              {from: 0, to: 29, isOptional: true},
		"other-fix":            {from: 5, to: 5},
	} {
		if got := open(chapter).playbackRange(); got != want {
			t.Errorf("the playback range of %s is %+v, want %+v", chapter, got, want)
		}
	}
}

// TestNext checks that the main button passes no text, question or move unseen.
func TestNext(t *testing.T) {
	open := walkthroughs(t)
	for chapter, want := range map[string]string{
		"deletes?k=3":         "deletes",
		"deletes":             "decides",
		"decides?k=12":        "decides",
		"decides":             "decides?answer=shown",
		"decides?guess=5653":  "decides?answer=5653",
		"decides?answer=5653": "patch",
		"patch":               "patch?answer=shown",
	} {
		if at, _, _ := open(chapter).nextButtonTarget(); at.String() != "/s/hdds-17458/walk/"+want {
			t.Errorf("%s leads to %s, want %s", chapter, at, want)
		}
	}
	got := open("other-fix").practiceURL()
	if want := "/s/hdds-17458?k=0&p=visible-again"; got != want {
		t.Errorf("the reader tries %s, want the run of the summary, %s", got, want)
	}
}

// TestEvidenceStays checks that a place that was in front before the answer is so after it, on
// every replica.
func TestEvidenceStays(t *testing.T) {
	l := walkthroughs(t)("decides?answer=shown")
	front := drawnCellsWithPeers(l.newDiagram().Scene, l.mentionedCells())
	for key, want := range map[string]bool{
		"om2/snapshot-info-cache/s1": true,
		"om1/snapshot-info-cache/s1": true,
		"om2/answer/4":               true,
		"om2/flushed":                false,
	} {
		if slices.Contains(front, key) != want {
			t.Errorf("%s is in front: %v, want %v", key, !want, want)
		}
	}
}

func TestVersionLabel(t *testing.T) {
	s := hdds17458.Scenario()
	setup, err := s.Setup("om1=cache-over-db om2=wait")
	if err != nil {
		t.Fatal(err)
	}
	if got := versionOf(setup, "om2"); !got.isPatch || got.label == "" {
		t.Errorf("the patch is %+v, want the patch with a label", got)
	}
	if got := versionOf(setup, "om1"); got.isPatch || got.label == "" {
		t.Errorf("a rejected fix is %+v, want another version with a label", got)
	}
	if got := versionOf(s.Default(), "om1"); got != (nodeVersion{}) {
		t.Errorf("the unpatched code is %+v, want the zero value", got)
	}
}

// TestWalkthroughWithoutFile plays a walkthrough that is built at run time.
func TestWalkthroughWithoutFile(t *testing.T) {
	l := walkthroughs(t)("harm")
	run := l.Shown.Address
	built := &walkthrough.Walkthrough{Title: "Notes", Chapters: []walkthrough.Chapter{
		{About: walkthrough.About{Name: "one"}, N: 1, Title: "One", Shown: walkthrough.NewPart(run.AtStep(3), "First.")},
		{About: walkthrough.About{Name: "two"}, N: 2, Title: "Two", Shown: walkthrough.NewPart(run, "Second.", "om2/answer/4")},
	}}
	second := address.Chapter{Scenario: run.Scenario, Name: "two"}
	p := l.View.chapter(built, second, func(path string) string { return path }, page.ShortForm{})
	var html strings.Builder
	if err := p.Fragment().Render(t.Context(), &html); err != nil {
		t.Fatal(err)
	}
	got := p.chapter.playbackRange()
	if want := (playback{from: 3, to: 15}); got != want {
		t.Errorf("the second chapter plays %+v, want %+v", got, want)
	}
	for text, want := range map[string]bool{"Second.": true, "unseen": false} {
		if got := strings.Contains(html.String(), text); got != want {
			t.Errorf("the second chapter's page contains %q: %v, want %v", text, got, want)
		}
	}
}
