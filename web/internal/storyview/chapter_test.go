package storyview

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/walk"
	"interleave/scenarios/hdds17458"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/replays"
)

// TestResolve: an address gets the name of its chapter. It keeps an answer or a step that the
// chapter has, and an older link says when it leads to another chapter.
func TestResolve(t *testing.T) {
	whole := read(t)
	for _, c := range []struct {
		at        address.Chapter
		want      string
		says      string
		isUnknown bool
	}{
		{at: address.Chapter{N: 8, Answer: "4b5a"}, want: "/om2-asked?answer=4b5a"},
		{at: address.Chapter{N: 8, Answer: "0000"}, want: "/om2-asked"},
		{at: address.Chapter{N: 8, Answer: address.Revealed}, want: "/om2-asked?answer=shown"},
		{at: address.Chapter{N: 3, Answer: address.Revealed}, want: "/note"},
		{at: address.Chapter{N: 8, Way: true, Step: 12}, want: "/om2-asked?k=12"},
		{at: address.Chapter{N: 8, Way: true, Step: 14}, want: "/om2-asked"},
		{at: address.Chapter{N: 99}, want: "/costs", says: "chapter 99 of an older walkthrough"},
		{at: address.Chapter{Name: "note", Short: true}, want: "/short/note"},
		{at: address.Chapter{Short: true}, want: "/short/is-back"},
		{at: address.Chapter{Name: "patch", Short: true}, want: "/patch"},
		{at: address.Chapter{Name: "nothing"}, isUnknown: true},
	} {
		c.at.Scenario = hdds17458.Scenario()
		to, note, ok := Resolve(c.at, whole)
		if ok == c.isUnknown || ok && to.String() != "/s/hdds-17458/walk"+c.want || !strings.Contains(note, c.says) || c.says == "" && note != "" {
			t.Errorf("%s leads to %s, %v, and says %q; want %s", c.at, to, ok, note, c.want)
		}
	}
}

// TestFacts: each chapter has the picture of the start page and says what has changed. What a
// later question asks for is shown for no replica, unless the chapter tells it.
func TestFacts(t *testing.T) {
	whole := read(t)
	facts := func(chapter string) string {
		path, query, _ := strings.Cut(chapter, "?")
		at, err := address.ParseChapter([]*engine.Scenario{hdds17458.Scenario()}, "/s/hdds-17458/walk/"+path, query)
		if err != nil {
			t.Fatal(err)
		}
		p := view(t).Chapter(whole, at, func(path string) string { return path }, page.ShortForm{})
		var all []string
		boxes := p.scene.thumbnailFacts()
		for _, r := range p.scene.rows() {
			boxes = append(boxes, r.facts...)
		}
		for _, f := range boxes {
			words := strings.TrimSpace(f.who + " " + f.what + ": " + f.says)
			if f.was != "" {
				words += ", before " + f.was
			}
			all = append(all, words)
		}
		return strings.Join(all, "; ")
	}
	const answer = " answer to “delete bucket”: "
	for path, want := range map[string]string{
		"is-back":                "om1 : bucket deleted; om2 : bucket is there; om1" + answer + "OK; om1 bucket b, on disk: deleted; om2 bucket b, on disk: exists; client bucket b, as om2 answers: the bucket exists",
		"om1-deletes":            "om1 : bucket deleted, before bucket is there; om2 : bucket is there; om1" + answer + "OK, before none yet",
		"om2-asked?answer=shown": "om1 : bucket deleted; om2 : bucket is there; om1" + answer + "OK; om2" + answer + "CONTAINS_SNAPSHOT, before none yet",
	} {
		if got := facts(path); got != want {
			t.Errorf("%s shows\n%s, want\n%s", path, got, want)
		}
	}
	if got := facts("om2-asked"); strings.Contains(got, "om1"+answer) || !strings.Contains(got, "om2"+answer+"?") {
		t.Errorf("beside the open question stands\n%s", got)
	}
}

func read(t *testing.T) *walk.Walk {
	t.Helper()
	whole, err := walk.Read(hdds17458.Scenario())
	if err != nil {
		t.Fatal(err)
	}
	return whole
}

func view(t *testing.T) View {
	t.Helper()
	note := func(f *engine.Failure) { t.Error(f) }
	return View{Places: places.New("", []*engine.Scenario{hdds17458.Scenario()}, note), Replays: replays.New(), OnFailure: note}
}
