package e2e_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode"

	"interleave/engine"
	"interleave/engine/walk"
	"interleave/scenarios"
)

// TestReadings reads each walkthrough by keyboard. It answers the questions rightly and wrongly in
// turn, tries the other orders, and makes the moves. A screen reader must get each result, and Next must keep its place.
func TestReadings(t *testing.T) {
	needsLong(t)
	t.Parallel()
	base := common(t)
	for _, s := range scenarios.All() {
		if walk.Has(s) {
			t.Run(s.ID, func(t *testing.T) {
				t.Parallel()
				read(t, base, s, walk.Read)
			})
		}
		if walk.HasPrimer(s) {
			t.Run("primer", func(t *testing.T) {
				t.Parallel()
				read(t, base, s, walk.ReadPrimer)
			})
		}
	}
}

// read reads one walkthrough.
func read(t *testing.T, base string, s *engine.Scenario, open func(*engine.Scenario) (*walk.Walk, error)) {
	w, err := open(s)
	if err != nil {
		t.Fatal(err)
	}
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	tb.open(base + "/s/" + s.ID + "/walk/" + w.Chapters[0].Name)
	settled(tb, scriptOn)
	const nextPlace = `JSON.stringify(document.querySelector(".turns .forth").getBoundingClientRect())`
	place := eval[string](tb, nextPlace)
	for _, c := range w.Chapters {
		onChapter(t, tb, base, s, w, c)
		want(t, "the place of Next in "+c.Name, eval[string](tb, nextPlace), place)
		if c.N > 1 {
			want(t, "what has the keyboard", eval[string](tb, `document.activeElement.innerText`), c.Title)
		}
		inSight(t, tb, fmt.Sprintf("%s-%02d", s.ID, c.N))
		if rival := c.Move.Rival(); rival != nil {
			tb.click("#rival")
			tb.wait(fmt.Sprintf(`#view[data-step="%d"] #undo-turn`, rival.At.Step))
			announced(t, tb)
			inSight(t, tb, fmt.Sprintf("%s-%02d-rival", s.ID, c.N))
			tb.click("#undo-turn")
			tb.wait("#orders")
		}
		if c.Waits() {
			takeTurn(t, tb, c)
			announced(t, tb)
			inSight(t, tb, fmt.Sprintf("%s-%02d-done", s.ID, c.N))
		}
		turnPage(tb, w, c)
	}
}

// turnPage goes to the next chapter, if there is one.
func turnPage(tb *tab, w *walk.Walk, c walk.Chapter) {
	switch {
	case c.N == len(w.Chapters):
	case c.Summary:
		tb.click("#to-maintainers")
	case tb.scripts == scriptOn:
		tb.press("n")
	default:
		tb.click("#turn-next")
	}
}

// outOfSight lists what a reader would have to scroll for: the text, the turn and its control, and
// the harm. On a phone it only checks the width.
const outOfSight = `(() => {
	scrollTo(0, 0);
	if (document.documentElement.scrollWidth > innerWidth) return "the page is too wide";
	const low = document.querySelector(".turns").getBoundingClientRect().top;
	return [...document.querySelectorAll(".telling, .due, .stage .harm")]
		.filter((e) => innerWidth > 820 && e.getBoundingClientRect().bottom > low + 1)
		.map((e) => e.textContent.trim().slice(0, 40) + ": " + Math.round(e.getBoundingClientRect().bottom - low) + " pixels too low").join("\n");
})()`

// inSight checks a chapter on a phone and at 1280 by 720 pixels.
func inSight(t *testing.T, tb *tab, shot string) {
	t.Helper()
	for _, size := range [][2]int{{390, 844}, {1280, 720}} {
		tb.size(size[0], size[1])
		if missed := eval[string](tb, outOfSight); missed != "" {
			t.Errorf("%s at %v:\n%s", tb.location(), size, missed)
		}
		tb.screenshot(fmt.Sprintf("%s-%d", shot, size[0]))
	}
}

// announced checks that the result has the focus, and that a screen reader gets its words.
func announced(t *testing.T, tb *tab) {
	t.Helper()
	words := func(text string) string {
		return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }), " ")
	}
	want(t, "whether the result has the focus", eval[bool](tb, `document.activeElement.matches("#outcome, .switch")`), true)
	want(t, "what is announced", words(tb.heard().status), words(strings.Join(tb.texts(".outcome > p:not(.undo), .says#outcome"), " ")))
}

// TestNewHere follows "New here?" through its walkthrough without a script.
func TestNewHere(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	s := engine.Find(scenarios.All(), "hdds-17458")
	w, err := walk.Read(s)
	if err != nil {
		t.Fatal(err)
	}
	tb.open(base + "/")
	tb.click("#new-here")
	for _, c := range w.Chapters[:w.Main()] {
		onChapter(t, tb, base, s, w, c)
		if c.Waits() {
			takeTurn(t, tb, c)
		}
		if !c.Summary {
			turnPage(tb, w, c)
		}
	}
	tb.click("#onward")
	tb.wait("#view .posed")
}

// onChapter checks that a chapter is there, with its stage.
func onChapter(t *testing.T, tb *tab, base string, s *engine.Scenario, w *walk.Walk, c walk.Chapter) {
	t.Helper()
	tb.wait(fmt.Sprintf("#view[data-chapter='%s'] :is(.stage .place:not(.unseen) .thing, .overview)", c.Name))
	tb.awaitsAddress(fmt.Sprintf("%s/s/%s/walk/%s", base, s.ID, c.Name))
	want(t, "the title", tb.text("#chapter"), c.Title)
	place := fmt.Sprintf("Chapter %d of %d", c.N, w.Main())
	if c.Maintainers {
		place = fmt.Sprintf("For maintainers, %d of %d", c.N-w.Main(), len(w.Chapters)-w.Main())
	}
	says(t, tb, ".progress", place)
}

// takeTurn answers the question of a chapter, rightly if its number is even, and makes its move.
func takeTurn(t *testing.T, tb *tab, c walk.Chapter) {
	t.Helper()
	choose := func(key, selector string) {
		want(t, "whether the outcome is there before the turn", tb.exists("#outcome"), false)
		if tb.scripts == scriptOn {
			tb.press(key)
		} else {
			tb.click(selector)
		}
	}
	isRight := c.N%2 == 0
	if c.Ask != nil {
		i := slices.IndexFunc(c.Ask.Choices, func(o walk.Choice) bool { return o.Right == isRight })
		choose(string(rune('a'+i)), "#choice-"+c.Ask.Choices[i].Key)
		tb.wait("#outcome, .choice[aria-current]")
	}
	switch {
	case c.Move == nil:
	case c.Move.IsFlip():
		for _, key := range c.Move.Components() {
			if tb.scripts == scriptOn {
				tb.press("m")
			} else {
				tb.click("#flip-" + key)
			}
			tb.wait("#flip-" + key + ":not(.due)")
		}
	default:
		choose("m", "#move")
	}
	tb.wait(fmt.Sprintf(`#view[data-step="%d"] #outcome`, c.Shown.At.Step))
	if c.Move.Rival() != nil {
		says(t, tb, "#outcome", "leads to the harm")
	}
	if c.Ask != nil {
		says(t, tb, "#outcome", map[bool]string{true: "Right.", false: "No."}[isRight])
	}
}
