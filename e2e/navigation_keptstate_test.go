//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// TestSectionsKeepTheRun goes from a run of one's own through Report and Check back to it.
func TestSectionsKeepTheRun(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		own := at(base, "v=om2.wait.crash.on&e=a1.a2.a2&k=2")
		tb.open(own)
		settled(tb, s)
		says(t, tb, ".chosen-run", "Your run", "crashes")
		links := []string{".sections a[href*='/about']", ".sections a[href*='/check']", "#rollout a[href*='/check']", ".sections a:first-child"}
		for _, link := range links {
			tb.click(link)
		}
		tb.awaitsAddress(own)
	})
}

// TestReconnecting clicks a link, Next and two switches while the server is away. The page stays, and all
// but the link act when the server is back. The page then steps on a new socket.
func TestReconnecting(t *testing.T) {
	t.Parallel()
	base, stop, again := mortal(t)
	tb := newTab(t, scriptOn)
	tb.allowConsole("WebSocket")
	tb.allowConsole("net::ERR_")
	openLive(tb, at(base, "k=14&p=report"))
	eval[int](tb, `(window.mine = 1, 0)`)
	stop()
	tb.wait("html[data-lost]:not([data-live])")
	says(t, tb, "#status", "Reconnecting")
	want(t, "whether Play is there", visible(tb, "#play"), true)
	tb.click(".sections a[href*='/about']")
	performAll(tb, clickOn("#go-forward"), clickOn("#patch-om1"), clickOn("#patch-om2"))
	again()
	tb.wait(`html:not([data-lost]) #view[data-step="15"]`)
	tb.awaitsAddress(at(base, "v=om1.wait.om2.wait&k=15&p=report"))
	tb.wait("html[data-live]")
	keyLeft.perform(tb)
	tb.shows("14")
	want(t, "whether the page is the same", eval[int](tb, `window.mine`), 1)
}

// TestClosedPartsFollow checks that a step leaves closed tabs and menus out, and that each shows
// the step once it is opened, pressed by a key or printed.
func TestClosedPartsFollow(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, at(base, "k=14&p=report"))
	tb.press(kb.ArrowRight)
	tb.wait("#view[data-step='15'] #still-panel[data-stale]")
	tb.unfold("still")
	says(t, tb, `[data-key="om2/answer/4"]`, "CONTAINS_SNAPSHOT")

	tb.click("#events-om2-button")
	tb.wait("#events-om2-part:not([data-stale])")
	says(t, tb, "#events-om2:popover-open", "entries 1 to 4")
	tb.press(kb.Escape)

	eval[bool](tb, `dispatchEvent(new Event("beforeprint"))`)
	want(t, "whether a tab is left out on paper", tb.exists(".tab>[data-stale]"), false)

	openLive(tb, at(base, "e=a1"))
	for _, events := range []string{"a1.a1", "a1.a1.a1"} {
		tb.press("1")
		tb.awaitsAddress(at(base, "e="+events))
	}
}
