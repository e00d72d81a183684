package e2e_test

import (
	"fmt"
	"strings"
	"testing"
	"unicode"

	"github.com/chromedp/chromedp/kb"

	"interleave/engine"
	"interleave/engine/walk"
	"interleave/scenarios"
)

// TestReadings reads each walkthrough by keyboard, and answers its questions rightly and wrongly
// in turn. A screen reader must get each result. Each chapter must be in sight at each size.
func TestReadings(t *testing.T) {
	t.Parallel()
	base := common(t)
	for _, s := range scenarios.All() {
		if walk.Has(s) {
			t.Run(s.ID, func(t *testing.T) {
				t.Parallel()
				read(t, base, s)
			})
		}
	}
}

// read reads one walkthrough.
func read(t *testing.T, base string, s *engine.Scenario) {
	w, err := walk.Read(s)
	if err != nil {
		t.Fatal(err)
	}
	tb := newTab(t, scriptOn)
	tb.open(base + "/s/" + s.ID + "/walk/" + w.Chapters[0].Name)
	settled(tb, scriptOn)
	for _, c := range w.Chapters {
		onChapter(t, tb, base, s, w, c)
		look(t, tb, fmt.Sprintf("%s-%02d", s.ID, c.N))
		if c.N > 1 {
			want(t, "what has the keyboard", eval[string](tb, `document.activeElement.matches("h1, h2") ? document.activeElement.innerText : ""`), c.Title)
		}
		if c.Ask != nil {
			o := predict(t, tb, c)
			announced(t, tb, o)
			look(t, tb, fmt.Sprintf("%s-%02d-answered", s.ID, c.N))
			reasons(t, tb, o)
		}
		if c.N < len(w.Chapters) {
			tb.press("n")
		}
	}
}

// announced checks that the result of an answer has the focus, and that a screen reader gets
// the words on the screen.
func announced(t *testing.T, tb *tab, o walk.Choice) {
	t.Helper()
	words := func(text string) string {
		return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }), " ")
	}
	h, shown := tb.heard(), words(tb.text(".outcome"))
	want(t, "what has the focus after the answer "+o.Text, words(h.focus), "group the result "+shown)
	want(t, "what is announced after the answer "+o.Text, words(h.status), shown)
}

// TestReadingLinks reads one walkthrough without a script, by links.
func TestReadingLinks(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	s := scenarios.All()[0]
	w, err := walk.Read(s)
	if err != nil {
		t.Fatal(err)
	}
	tb.open(base + "/")
	tb.click("#" + s.ID + " .more summary")
	tb.click("#" + s.ID + " .more a[href*='/walk/']")
	for _, c := range w.Chapters {
		onChapter(t, tb, base, s, w, c)
		if c.Ask != nil {
			reasons(t, tb, predict(t, tb, c))
		}
		if c.N < len(w.Chapters) {
			tb.click("#turn-next")
		}
	}
	tb.click("#onward")
	tb.wait("#view:not([data-chapter])")
	want(t, "where the last chapter leads", tb.location(), base+"/s/"+s.ID)
}

// onChapter checks that a chapter is there, with its picture.
func onChapter(t *testing.T, tb *tab, base string, s *engine.Scenario, w *walk.Walk, c walk.Chapter) {
	t.Helper()
	tb.wait(fmt.Sprintf("#view[data-chapter='%s']", c.Name))
	tb.awaitsAddress(fmt.Sprintf("%s/s/%s/walk/%s", base, s.ID, c.Name))
	want(t, "the title", tb.text("#chapter"), c.Title)
	place := fmt.Sprintf("Chapter %d of %d", c.N, w.Main())
	if c.Maintainers {
		place = fmt.Sprintf("For maintainers, %d of %d", c.N-w.Main(), len(w.Chapters)-w.Main())
	}
	says(t, tb, ".place", place)
	pictured(t, tb)
}

// pictured checks that the small picture and what the chapter speaks of are there.
func pictured(t *testing.T, tb *tab) {
	t.Helper()
	for _, part := range []string{"held", "fact"} {
		if n := eval[int](tb, `[...document.querySelectorAll(".scene [id^=`+part+`-]")].filter(e => e.offsetHeight > 0).length`); n == 0 {
			t.Errorf("at %s there is no box %s", tb.location(), part)
		}
	}
}

// predict answers the question of a chapter: rightly in chapters with an even
// number, wrongly in the others.
func predict(t *testing.T, tb *tab, c walk.Chapter) walk.Choice {
	t.Helper()
	for i, o := range c.Ask.Choices {
		if o.Right != (c.N%2 == 0) {
			continue
		}
		want(t, "whether it is answered yet", tb.exists(".outcome"), false)
		if tb.scripts == scriptOn {
			tb.press(string(rune('a' + i)))
		} else {
			tb.click("#choice-" + o.Key)
		}
		tb.wait(".outcome")
		says(t, tb, ".outcome", map[bool]string{true: "Right.", false: "No."}[o.Right])
		pictured(t, tb)
		return o
	}
	t.Errorf("chapter %d has no such choice", c.N)
	return walk.Choice{}
}

// reasons opens what was offered, and looks for what was said and what is right.
func reasons(t *testing.T, tb *tab, o walk.Choice) {
	t.Helper()
	tb.click("#answers summary")
	says(t, tb, ".choice.right", "the model’s answer")
	if !o.Right {
		says(t, tb, ".choice.chosen", "you said this")
	}
}

// TestPlay goes from a chapter to the next by the steps between, one after the
// other in one place of the history; any key ends it, and with less motion there
// are still pictures.
func TestPlay(t *testing.T) {
	t.Parallel()
	base, tb := guarded(t), newTab(t, scriptOn)
	from, to := base+"/s/hdds-17458/walk/om1-deletes", base+"/s/hdds-17458/walk/om2-asked"
	tb.motion(true)
	tb.open(from)
	settled(tb, scriptOn)
	// A step that comes too late is left out. Here the clock goes on when one has been shown.
	eval[bool](tb, `window.seen = []; window.clock = performance.now(); window.tick = 1000; performance.now = () => clock;
		new MutationObserver(() => { const v = document.getElementById("view"); seen.push(v.dataset.step + ("way" in v.dataset ? " on the way" : "")); clock += tick; })
			.observe(document.getElementById("view"), {attributes: true, attributeFilter: ["data-step", "data-way"]}); true`)
	tb.press("n")
	tb.wait(`#view[data-way]`)
	says(t, tb, ".tale", "om2 runs entry 1: create snapshot s1", "Step 1 of 3 on the way")
	want(t, "the first step has an address", tb.location(), to+"?k=12")
	tb.wait(`#view[data-chapter="om2-asked"]:not([data-way])`)
	tb.awaitsAddress(to)
	for _, step := range []string{"12 on the way", "13 on the way", "14"} {
		if seen := eval[string](tb, `seen.join("; ")`); !strings.Contains(seen, step) {
			t.Errorf("step %s was not shown; there were %s", step, seen)
		}
	}
	says(t, tb, ".scene .now", "a note: deleted", "before: no entry")
	tb.back()
	tb.wait(`#view[data-chapter="om1-deletes"]`)
	want(t, "back", tb.location(), from)

	eval[int](tb, "window.tick = 0")
	tb.press("n")
	tb.wait(`#view[data-way]`)
	tb.press(kb.Escape)
	tb.wait(`#view[data-chapter="om2-asked"]:not([data-way])`)
	tb.awaitsAddress(to)
	tb.back()
	tb.wait(`#view[data-chapter="om1-deletes"]`)

	tb.motion(false)
	tb.press("n")
	tb.wait(`#view[data-chapter="om2-asked"]`)
	tb.awaitsAddress(to)
	want(t, "whether it is on the way", tb.exists("#view[data-way]"), false)
	says(t, tb, ".scene .now", "a note: deleted", "before: no entry")
}

// TestWay: without a script a step on the way is a page that leads on.
func TestWay(t *testing.T) {
	t.Parallel()
	base, tb := guarded(t), newTab(t, scriptOff)
	chapter := base + "/s/hdds-17458/walk/om2-asked"
	tb.open(chapter + "?k=12")
	says(t, tb, ".tale", "Step 1 of 3 on the way")
	tb.click("#way-next")
	want(t, "the next step", tb.location(), chapter+"?k=13")
	tb.click("#way-next")
	want(t, "the chapter", tb.location(), chapter)
}

// TestWanderOff leaves a chapter by a step, looks around, changes a version, and
// comes back with one key; the reload of either place shows it again. The back
// button goes through the chapters in the order of the visit.
func TestWanderOff(t *testing.T) {
	t.Parallel()
	base, tb := guarded(t), newWindow(t, scriptOn)
	chapter := base + "/s/hdds-17458/walk/om1-deletes"
	tb.open(chapter)
	settled(tb, scriptOn)
	want(t, "what is shared", tb.attr("#share input", "value"), chapter)
	tb.press(kb.ArrowRight)
	tb.wait(`#view[data-step="12"]:not([data-chapter])`)
	tb.awaitsAddress(base + "/s/hdds-17458?k=12&p=report&t=om1-deletes")
	tb.press(kb.ArrowLeft + kb.ArrowLeft)
	tb.wait(`#view[data-step="10"]`)
	tb.click("[popovertarget=switch-om2]")
	tb.click("#switch-om2 li:nth-child(5) button")
	tb.wait("#view .ver.patched")
	tb.awaitsAddress(base + "/s/hdds-17458?v=om2.wait&k=10&p=report&t=om1-deletes")
	tb.reload()
	settled(tb, scriptOn)
	says(t, tb, ".away", "Back to the walkthrough")
	tb.press("w")
	tb.wait(`#view[data-chapter="om1-deletes"]`)
	tb.awaitsAddress(chapter)

	tb.later()
	tb.click(".place")
	tb.click("#chapters li:first-child a")
	tb.wait(`#view[data-chapter="is-back"]`)
	tb.later()
	tb.click("#look")
	tb.wait(`#view[data-step="29"]:not([data-chapter])`)
	tb.back()
	tb.wait(`#view[data-chapter="is-back"]`)
	tb.back()
	tb.wait(`#view[data-chapter="om1-deletes"]`)
	tb.press("?")
	tb.wait("#keys:popover-open")
}

// TestShortTour takes the start page's tour for newcomers to its end.
func TestShortTour(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOn)
	tb.open(base + "/")
	says(t, tb, ".hello", "10-minute tour")
	tb.click(".hello .main")
	settled(tb, scriptOn)
	for n := 1; ; n++ {
		says(t, tb, ".place", fmt.Sprintf("Chapter %d of 5", n))
		if !tb.exists("#turn-next") {
			break
		}
		at := tb.attr("#view", "data-chapter")
		tb.press("n")
		tb.awaits("the next chapter", func() bool { return tb.attr("#view", "data-chapter") != at && !tb.exists("#view[data-way]") })
	}
	want(t, "the last chapter", tb.location(), base+"/s/hdds-17458/walk/short/summary")
	tb.click(".more-ways a")
	tb.awaitsAddress(base + "/s/hdds-17458/walk/summary")
	says(t, tb, ".rest", "For maintainers", "You can stop here.")
}
