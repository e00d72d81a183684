//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// TestWatch: a run that is watched plays to its failure and stops there. Moving the focus does
// not pause it, any other key does. Where nothing may move it stands there at once.
func TestWatch(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOn)
	tb.motion(true)
	tb.before(holdSteps)
	tb.open(base + "/s/hdds-13086?p=report#watch")
	tb.wait("html[data-watch=now] #view[data-step='0']")
	tb.nextStep()
	tb.wait("html[data-watch=now] #view[data-step='1']")
	tb.press(kb.Tab)
	for range 7 { // the last one finds the failure, and stops
		tb.nextStep()
	}
	tb.wait("#view[data-step='7'] #play[aria-pressed=false]")
	want(t, "the button", tb.text("#play"), "Play again")
	tb.awaitsAddress(base + "/s/hdds-13086?p=report")
	tb.click("#play")
	tb.wait("html[data-watch=now] #view[data-step='0']")
	tb.nextStep()
	tb.wait("html[data-watch=now] #view[data-step='1']")
	tb.press("x")
	tb.wait("#play[aria-pressed=false]")
	tb.click("#go-back")
	tb.wait("html:not([data-watch])")

	for _, s := range []scripting{scriptOn, scriptOff} {
		still := newTab(t, s)
		still.open(base + "/s/hdds-17458?k=15&p=report#watch")
		settled(still, s)
		want(t, "the step", still.attr("#view", "data-step"), "15")
	}
}
