//go:build browser

package e2e_test

import (
	"fmt"
	"strings"
	"testing"
	"unicode"

	"interleave/e2e/sweep"
	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios"
)

// TestReadings reads each walkthrough by keyboard. It answers the questions rightly and wrongly in
// turn, tries the other orders, and makes the moves. A screen reader must get each result, and Next must keep its place.
func TestReadings(t *testing.T) { testReadings(t, sweep.Sample) }

func testReadings(t *testing.T, p sweep.Portion) {
	t.Parallel()
	base := common(t)
	for _, s := range sweep.Cases(p, scenarios.All()) {
		if walkthrough.Has(s) {
			t.Run(s.ID, func(t *testing.T) {
				t.Parallel()
				read(t, base, s, walkthrough.Read)
			})
		}
		if walkthrough.HasPrimer(s) {
			t.Run("primer", func(t *testing.T) {
				t.Parallel()
				read(t, base, s, walkthrough.ReadPrimer)
			})
		}
	}
}

// read reads one walkthrough.
func read(t *testing.T, base string, s *engine.Scenario, open func(*engine.Scenario) (*walkthrough.Walkthrough, error)) {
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
			tb.wait(fmt.Sprintf(`#view[data-step="%d"] #undo-turn`, rival.Address.Step))
			announced(t, tb)
			inSight(t, tb, fmt.Sprintf("%s-%02d-rival", s.ID, c.N))
			tb.click("#undo-turn")
			tb.wait("#orders")
		}
		if c.Waits() {
			takeTurn(t, tb, c)
			if c.Experiment == nil {
				announced(t, tb)
			} else {
				status := tb.heard().status
				trial := strings.TrimPrefix(tb.attr(".trial[aria-current]", "id"), "try-")
				if headline := c.Experiment.Trial(trial).Headline; !strings.HasPrefix(status, headline) {
					t.Errorf("%s announces %q, want %q first", c.Name, status, headline)
				}
			}
			inSight(t, tb, fmt.Sprintf("%s-%02d-done", s.ID, c.N))
		}
		turnPage(tb, w, c)
	}
}

// outOfSight lists what a reader would have to scroll for: the text, the turn and its control, and
// the failure. On a phone it only checks the width.
const outOfSight = `(() => {
	scrollTo(0, 0);
	if (document.documentElement.scrollWidth > innerWidth) return "the page is too wide";
	const overhang = (e) => Math.round(e.getBoundingClientRect().bottom - e.closest(".telling, .mid").getBoundingClientRect().bottom);
	return [...document.querySelectorAll(".tale, .turn, .due, .stage .harm")].filter((e) => innerWidth > 820 && overhang(e) > 1)
		.map((e) => e.textContent.trim().slice(0, 40) + ": " + overhang(e) + " pixels too low").join("\n");
})()`

// inSight checks a chapter on a phone and at 1280 by 720 pixels.
func inSight(t *testing.T, tb *tab, shot string) {
	t.Helper()
	for _, size := range [][2]int{{390, 844}, {1280, 720}} {
		tb.size(size[0], size[1])
		if missed := eval[string](tb, outOfSight); missed != "" {
			t.Errorf("%s at %v: these are out of sight:\n%s", tb.location(), size, missed)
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
