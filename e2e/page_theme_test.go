//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// Every page has a switch for light and dark colours. The choice overrides the system's setting, carries over
// to other pages and applies before they finish loading.
func TestTheme(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.before(`addEventListener("DOMContentLoaded", () => { window.firstTheme = document.documentElement.dataset.theme ?? "none" })`)
	const scheme = `getComputedStyle(document.documentElement).colorScheme`
	tb.allowConsole("404")
	tb.dark(false)
	tb.open(base + "/")
	want(t, "what is said of the switch", tb.attr(".theme", "aria-label"), "colours: as the system has them")
	light := eval[string](tb, `getComputedStyle(document.body).backgroundColor`)
	eval[int](tb, `(document.querySelector(".theme").focus(), 0)`)
	tb.press(kb.Enter)
	want(t, "after one press", tb.attr(".theme", "aria-label"), "colours: light")
	tb.press(kb.Enter)
	want(t, "after two", tb.attr(".theme", "aria-label"), "colours: dark")
	if now := eval[string](tb, `getComputedStyle(document.body).backgroundColor`); now == light {
		t.Errorf("the dark theme has the background %s, want another than the light theme's", now)
	}
	for _, path := range []string{
		"/",
		"/s/hdds-17458",
		"/s/hdds-17458/about",
		"/s/hdds-17458/check",
		"/s/hdds-17458/walk/2",
		"/s/hdds-17458/walk",
		"/help",
		"/s/hdds-17458/shorten?k=15&p=report",
		"/nowhere",
	} {
		tb.open(base + path)
		want(t, path+": the colours before the page is there", eval[string](tb, `window.firstTheme`), "dark")
		want(t, path+": the colours", eval[string](tb, scheme), "dark")
		want(t, path+": whether there is a switch", tb.exists(".theme"), true)
	}
	tb.press(kb.Tab)
	tb.open(base + "/")
	eval[int](tb, `(document.querySelector(".theme").click(), 0)`)
	want(t, "after three presses", eval[string](tb, scheme), "light dark")
	off := newTab(t, scriptOff)
	off.open(base + "/")
	want(t, "a switch without scripts", eval[bool](off, `document.querySelector(".theme").checkVisibility()`), false)
}

// The first stops of the Tab key are visible links that skip to the main parts of the page.
func TestSkipLinks(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, at(base, "k=14&p=report"))
	for _, to := range []string{"board", "next", "schedule"} {
		tb.press(kb.Tab)
		want(t, "where the stop leads", eval[string](tb, `document.activeElement.hash`), "#"+to)
		if !eval[bool](tb, `document.activeElement.getBoundingClientRect().width > 40`) {
			t.Errorf("the link to %s cannot be seen", to)
		}
	}
	tb.press(kb.Enter)
	tb.press(kb.Tab)
	want(t, "whether the next stop is in the schedule", eval[bool](tb, `!!document.activeElement.closest("#schedule")`), true)
	want(t, "the step", tb.attr("#view", "data-step"), "14")
	tb.open(base + "/s/hdds-17458/about")
	tb.press(kb.Tab)
	want(t, "where the stop leads", eval[string](tb, `document.activeElement.hash`), "#main")
}
