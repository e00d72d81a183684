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
	tb.open(base + "/s/hdds-13086?p=report#watch")
	tb.wait("html[data-watch=now] #view[data-step='1']")
	tb.press(kb.Tab)
	tb.wait("#view[data-step='7'] #play[aria-pressed=false]")
	want(t, "the button", tb.text("#play"), "Play again")
	tb.awaitsAddress(base + "/s/hdds-13086?p=report")
	tb.click("#play")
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

// TestAllDetails opens all tabs, and finds them so on the next page. What a reader closes stays
// closed.
func TestAllDetails(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOn)
	openLive(tb, base+"/s/hdds-17458?k=15&p=report")
	count := func(selector string) int {
		return eval[int](tb, `document.querySelectorAll(`+quote(selector)+`).length`)
	}
	tb.unfold("rules")
	want(t, "how many tabs are open", count(".tab[open]"), 1)
	tb.click(more)
	tb.click("#all")
	want(t, "how many are closed", count(".tab:not([open])"), 0)
	openLive(tb, base+"/s/hdds-16832?k=52&p=report")
	want(t, "how many are closed on the next page", count(".tab:not([open])"), 0)
	tb.click("#log>summary")
	tb.click("#go-back")
	tb.wait("#view[data-step='51']")
	want(t, "how many are closed after a step", count(".tab:not([open])"), 1)
	tb.press("a")
	want(t, "how many are open again", count(".tab[open]"), 1)
}
