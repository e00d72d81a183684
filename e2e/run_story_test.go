//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/scenarios"
)

// TestStory reads the story at each failure, while it plays, and by its links.
func TestStory(t *testing.T) {
	t.Parallel()
	base := common(t)
	t.Run("failures", func(t *testing.T) {
		tb := newTab(t, scriptOn)
		for i, s := range scenarios.All() {
			tb.size(1366, 650)
			tb.open(base + presetState(s, "report"))
			tb.screenshot("story-" + s.ID)
			wantInSight(t, tb, ".beat[aria-current]", "[data-topic=cause]", "[data-topic=patch]")
			want(t, "the words that "+s.ID+" cuts", scrolled(tb, ".ending :is(b, small), .beat, .verdict>div"), "")
			if i < 5 {
				tb.size(1440, 780)
				wantInSight(t, tb, ".narrative .pseudocode li")
			}
		}
	})
	t.Run("premise", func(t *testing.T) {
		tb := newViewer(t, holdSteps)
		for _, s := range scenarios.All() {
			tb.open(base + presetState(s, "report") + "#watch")
			tb.wait("html[data-plays] #view[data-step='0']")
			for _, size := range [][2]int{{1366, 650}, {1100, 650}, {820, 1180}, {390, 844}} {
				tb.size(size[0], size[1])
				wantInSight(t, tb, ".prologue")
				want(t, "what the premise of "+s.ID+" scrolls", scrolled(tb, ".verdict>div"), "")
			}
			tb.screenshot("story-" + s.ID + "-premise")
		}
		tb = newViewer(t, recordPlay)
		tb.open(at(base, "k=3&p=report#watch"))
		awaitStop(tb, "3")
		const msPerWord = 200
		first := eval[playedWait](tb, "played[0]")
		words := len(strings.Fields(tb.text(".purpose > b")))
		if first.Step != 0 || int(first.MS) < words*msPerWord {
			t.Errorf("Play begins with %+v, want step 0 with %d ms for each of the premise's %d words", first, msPerWord, words)
		}
	})
	t.Run("play", func(t *testing.T) {
		const lastRow = `+[...document.querySelectorAll(".beat")].findLast((e) => e.checkVisibility({visibilityProperty: true})).dataset.step`
		tb := newViewer(t, holdSteps)
		colourOf := func(id string) string {
			return eval[string](tb, `(e => (e.getAnimations().forEach((a) => a.finish()), getComputedStyle(e).color))(document.getElementById(`+quote(id)+`))`)
		}
		openLive(tb, at(base, "k=9&p=report"))
		primary := colourOf("go-forward")
		plain := colourOf("play")
		last := eval[int](tb, lastRow)
		want(t, "whether Next is primary, with rows ahead", primary != plain && last > 10, true)
		tb.click("#play")
		tb.wait("#view[data-step='10']")
		want(t, "the last row during Play", eval[int](tb, lastRow), 10)
		want(t, "the colour of Pause", colourOf("play"), primary)
		want(t, "the colour of Next", colourOf("go-forward"), plain)
		tb.press("x")
		want(t, "the last row after Play", eval[int](tb, lastRow), last)
	})
	t.Run("nothing_floats_below_hidden_rows", func(t *testing.T) {
		const shownBelow = `[...document.querySelectorAll(".gist > .beats ~ *, .gist ~ *")]
			.filter((part) => part.checkVisibility({visibilityProperty: true})).map((part) => part.textContent).join(" ")`
		tb := newViewer(t, holdSteps)
		for _, id := range []string{"hdds-17579", "hdds-16804"} {
			openLive(tb, base+"/s/"+id+"?k=1&p=lesson")
			want(t, "whether "+id+" has text below its rows before Play", eval[string](tb, shownBelow) != "", true)
			tb.click("#play")
			tb.wait("html[data-plays]")
			want(t, "the text below the rows of "+id+" during Play", eval[string](tb, shownBelow), "")
		}
	})
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.open(at(base, "k=15&p=report"))
		settled(tb, s)
		eval[any](tb, `document.getElementById("all-steps").focus()`)
		tabTo(tb, "a.beat[data-step='10']")
		tb.press(kb.Enter)
		tb.wait("#view[data-step='10'] .beat[data-step='10'][aria-current]")
		if s == scriptOn {
			want(t, "whether the row keeps the keyboard", tb.exists(".beat[aria-current]:focus"), true)
		}
	})
}

// TestHeadlineKeepsItsSize compares a short, a long and a very long headline of one run.
func TestHeadlineKeepsItsSize(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	for _, size := range [][2]int{{1366, 650}, {1440, 780}, {820, 1180}, {390, 844}, {2560, 1440}} {
		tb.size(size[0], size[1])
		sizes := map[string]bool{}
		for _, step := range []string{"23", "7", "52"} {
			tb.open(base + "/s/hdds-16832?p=report&k=" + step)
			sizes[eval[string](tb, `getComputedStyle(document.querySelector(".verdict h1")).fontSize`)] = true
		}
		if len(sizes) != 1 {
			t.Errorf("at %v the headline has the sizes %v, want one size", size, sizes)
		}
	}
}
