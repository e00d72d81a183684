//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// TestBranches goes back and chooses otherwise: what was left stays as a branch, is
// reached again, and is forgotten; a step is muted: with a script and without.
func TestBranches(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/s/hdds-17458?e=a1.a1.a1.s1.f1&k=2")
		settled(tb, s)
		tb.click("#on-a2")
		tb.awaitsAddress(base + "/s/hdds-17458?e=a1.a1.a2&b=2.a1.s1.f1")
		tb.menu("presets")
		says(t, tb, "#tree", "3 events after step 2: om1 apply 3, om1 start flush, om1 flush 1", "No failure so far")
		tb.click("#branch-0")
		tb.awaitsAddress(base + "/s/hdds-17458?e=a1.a1.a1.s1.f1&b=2.a2")
		for _, step := range []string{"4", "3", "2"} {
			tb.click("#go-back")
			tb.awaitsAddress(base + "/s/hdds-17458?e=a1.a1.a1.s1.f1&k=" + step + "&b=2.a2")
		}
		tb.click("#on-a2") // the branch goes on with it
		tb.awaitsAddress(base + "/s/hdds-17458?e=a1.a1.a2&b=2.a1.s1.f1")
		tb.reload()
		tb.menu("presets")
		says(t, tb, "#tree", "3 events after step 2")
		tb.click("#forget-0")
		tb.awaitsAddress(base + "/s/hdds-17458?e=a1.a1.a2")
		tb.back()
		tb.awaitsAddress(base + "/s/hdds-17458?e=a1.a1.a2&b=2.a1.s1.f1")

		tb.open(base + "/s/hdds-17458?k=15&p=report")
		settled(tb, s)
		tb.showAllSteps()
		says(t, tb, ".edits li:first-child", "This property is then no longer violated: “The replicas agree”. 2 events can then no longer happen.")
		tb.click(".edits li:first-child .btn")
		tb.wait("#view[data-step='14'][data-length='26']")
		want(t, "the status without that step", tb.attr("#view", "data-status"), "clean")
		tb.menu("presets")
		says(t, tb, "#tree", "13 events after step 14: om2 apply 4", "✕ OMs diverge")
	})
}

// When a new event replaces more steps than the link has room for, the page keeps those steps and offers a way
// back to them.
func TestKept(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	long := base + "/s/hdds-17458?e=" + strings.Repeat("a1.s1.f1.e1.", 12) + "a1&k=2"
	openLive(tb, long)
	says(t, tb, "#on-a2", "The link has no room for your next 47 steps.")
	tb.click("#on-a2")
	tb.awaitsAddress(base + "/s/hdds-17458?e=a1.s1.a2&dropped=49")
	says(t, tb, "#kept", "Kept by this page alone:", "49 steps, left at step 2")
	tb.press(kb.ArrowLeft)
	tb.awaitsAddress(base + "/s/hdds-17458?e=a1.s1.a2&k=2")
	says(t, tb, "#kept", "49 steps, left at step 2")
	tb.menu("presets")
	tb.click("#kept a")
	tb.awaitsAddress(long)
}

// TestAutoplay plays a schedule: it stops at the failure, any key pauses it, and
// where less motion is wanted it is shown at once.
func TestAutoplay(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.motion(true)
	openLive(tb, base+"/s/hdds-17458?k=12&p=report")
	tb.selectOption("pace", "250")
	tb.click("#play")
	tb.wait("#view[data-step='15']")
	tb.wait("#play[aria-pressed=false]")
	tb.awaitsAddress(base + "/s/hdds-17458?k=15&p=report")
	tb.back() // playing has one entry in the history
	tb.awaitsAddress(base + "/s/hdds-17458?k=12&p=report")

	eval[bool](tb, holdSteps)
	tb.click("#play")
	tb.wait("#play[aria-pressed=true]")
	want(t, "the button says", tb.text("#play"), "Pause")
	t.Run("background_tab", func(t *testing.T) { // a browser slows its clocks down
		setHidden(tb, "true")
		want(t, "the button", tb.attr("#play", "aria-pressed"), "false")
		want(t, "what is said", tb.text("#status"), "Playing has paused while the page was not in view.")
		setHidden(tb, "false")
		tb.click("#play")
		want(t, "what is said when it plays again", tb.text("#status"), "")
	})
	tb.wait("#view[data-step='15']") // at this speed, each press goes straight to a key event
	tb.press("x")
	tb.wait("#play[aria-pressed=false]")
	tb.press(kb.ArrowRight) // a key is the page's again
	tb.wait("#view[data-step='16']")

	openLive(tb, base+"/s/hdds-17458?k=7&p=report")
	tb.motion(false)
	for _, keyEvent := range []string{"10", "11", "14", "15", "22", "26"} {
		tb.click("#play")
		tb.wait("#view[data-step='" + keyEvent + "']")
	}
	tb.click("#play")
	tb.awaits("the end", func() bool { return tb.attr("#view", "data-step") == "27" })
	want(t, "where nothing moves the button says", tb.text("#play"), "Replay")
}

// selectOption chooses the first option of a drop-down list whose value contains a text.
func (tb *tab) selectOption(id, text string) {
	tb.t.Helper()
	value := tb.attr("#"+id+" [value*="+quote(text)+"]", "value")
	eval[bool](tb, `(s => (s.value = `+quote(value)+`, s.dispatchEvent(new Event("change", {bubbles: true}))))(document.getElementById(`+quote(id)+`))`)
}

// TestRunMenu draws events and follows a name: with a script and without.
func TestRunMenu(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/s/hdds-17458?k=5&p=report&x=key.s1") // older links have this filter
		settled(tb, s)
		says(t, tb, ".following", "Filtered by s1:")
		tb.unfold("still")
		for _, row := range tb.texts(".board tbody tr:not(.group)") {
			if !strings.Contains(row, "s1") {
				t.Errorf("the row %q does not speak of s1", row)
			}
		}
		tb.click(".following .quietlink")
		unfiltered := base + "/s/hdds-17458?k=5&p=report"
		if s == scriptOn {
			unfiltered += "#tab=still"
		}
		tb.awaitsAddress(unfiltered)
		tb.menu("random")
		tb.fill("#seed", "17")
		tb.fill("#events", "3")
		tb.click("#random [value=walk]")
		tb.awaits("the walk", func() bool { return strings.Contains(tb.location(), "drawn=17.3") })
		says(t, tb, ".notices", "The last 3 events were chosen at random, with the seed 17")
		want(t, "the steps", tb.attr("#view", "data-length"), "8")
	})
}
