//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// jiraHarms are the steps at which the runs of the five Jira reports do their harm.
var jiraHarms = []string{"17458?k=15&p=report", "17579?k=23&p=report", "16832?k=52&p=report", "16804?p=report", "16810?k=12&p=report"}

// covered lists those elements of a selector that are cut off or covered.
func covered(tb *tab, selector string) []string {
	return eval[[]string](tb, `[...document.querySelectorAll(`+quote(selector)+`)].filter((e) => {
		const r = e.getBoundingClientRect(), x = (r.left + r.right) / 2, around = e.closest("[popover],#board");
		return r.height > 1.5 && e.checkVisibility() && ![r.top + 1, r.bottom - 1].every((y) => around.contains(document.elementFromPoint(x, y)));
	}).map((e) => e.className + " " + e.textContent.slice(0, 40))`)
}

// TestWhyInSight checks that a large window has the stage and all of "Why?" without scrolling.
func TestWhyInSight(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	tb.size(1440, 900)
	for _, state := range jiraHarms {
		tb.open(base + "/s/hdds-" + state)
		tb.wait("#why[open] #other-order")
		if hidden := covered(tb, ".stage .node, .answers>*, .pseudocode>*"); len(hidden) > 0 {
			t.Errorf("%s: out of sight are %q", state, hidden)
		}
	}
}

// TestWhyHidesNoMark opens "Why?" in a low window. The answer and the marked values are then in
// sight together, and Escape gives the keyboard back.
func TestWhyHidesNoMark(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOn)
	tb.size(1280, 720)
	for _, state := range jiraHarms {
		openLive(tb, base+"/s/hdds-"+state)
		tb.wait("#view:not([data-pending])")
		tb.click(".verdict a.opens")
		if hidden := covered(tb, ".stage :is(.harm,.cause,.name), .answers>*, .pseudocode>*"); len(hidden) > 0 {
			t.Errorf("%s: out of sight are %q", state, hidden)
		}
		if tb.exists(".explained[popover]") {
			tb.press(kb.Escape)
			tb.wait(".page:not(:has(.explained[popover])) a.opens:focus")
		}
	}
}

// TestSwitchIsAnnounced checks that a screen reader hears the verdict and the ending after a
// change of versions, and no ending after a step.
func TestSwitchIsAnnounced(t *testing.T) {
	t.Parallel()
	base, tb := startSearching(t), newTab(t, scriptOn) // a new server has to search after the change
	openLive(tb, at(base, "v=om1.wait&k=15&p=report"))
	tb.click("#patch-om2")
	tb.wait("#view:not([data-pending]) #ending-second[aria-current]")
	says(t, tb, "#say", "Step 15 of", tb.text("#verdict"), "Patched, this run ends: ✓")
	tb.click("#go-forward")
	tb.wait("#view[data-step='16']")
	if said := tb.text("#say"); strings.Contains(said, "Patched:") {
		t.Errorf("a step announces %q", said)
	}
}

// TestOtherOrder flips a node's switch, plays the other order from the patched run, and undoes that.
func TestOtherOrder(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOn)
	tb.size(1440, 900)
	openLive(tb, at(base, "k=15&p=report"))
	tb.motion(false)
	tb.wait(".pseudocode [data-change=removed][data-ran]")
	tb.click("#patch-om2")
	tb.wait("#view:not([data-pending]) .pseudocode [data-change=added][data-ran]")
	tb.click("#other-order")
	tb.wait("#view[data-step='22']:not([data-pending]) .verdict:not(.bad)")
	tb.wait(".pseudocode [data-change=removed][data-ran]")
	tb.click("#take-back")
	tb.wait("#view[data-step='15'] .pseudocode [data-change=added][data-ran]")
}
