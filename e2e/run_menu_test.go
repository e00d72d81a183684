//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/scenarios"
)

func TestMenuOfRuns(t *testing.T) {
	t.Parallel()
	const limits = "#presets .run-group:has(a[href$='p=limit-terms'])"
	const focusIsOnCurrentRun = `document.activeElement.matches("#presets [aria-current][href$='p=limit-terms']")`
	tb := newTab(t, scriptOn)
	tb.size(1366, 650)
	tb.open(common(t) + "/s/hdds-17579?p=report")
	tb.click("#run-name")
	wantInSight(t, tb, "#presets > * > .presets a", "#presets .own")
	axe(t, tb)

	tb.click("#presets .run-group > summary")
	tb.click(limits + " > summary")
	want(t, "the number of open groups", len(tb.texts("#presets .run-group[open]")), 1)
	tb.awaits("the opened group to be in sight", func() bool { return len(covered(tb, limits+" > summary", limits+" li:last-child")) == 0 })

	tb.click(limits + " a[href$='p=limit-terms']")
	says(t, tb, "#run-name", "Re-elected during a read")
	tb.click("#run-name")
	tb.awaits("the focus to be on the current run", func() bool { return eval[bool](tb, focusIsOnCurrentRun) })
	tb.press(kb.Escape)
	want(t, "whether the menu is open", visible(tb, "#presets"), false)
}

// On a phone, each title of the menu fits one line of the bar. A longer one is cut short.
func TestRunTitleHasOneLineOnAPhone(t *testing.T) {
	t.Parallel()
	const title = "#run-name > span:not(.sr)"
	tb := newTab(t, scriptOff)
	tb.size(390, 844)
	tb.open(common(t) + "/s/hdds-16810?p=limit")
	heightWith := func(text string) int {
		return eval[int](tb, `((e) => (e.textContent = `+quote(text)+`, e.offsetHeight))(document.querySelector(`+quote(title)+`))`)
	}
	oneLine := heightWith("Run")
	for _, s := range scenarios.All() {
		for _, preset := range s.Presets {
			if preset.Label == "" {
				continue
			}
			want(t, "the height of "+preset.Label, heightWith(preset.Label), oneLine)
			want(t, "what is cut of "+preset.Label, scrolled(tb, title), "")
		}
	}
	want(t, "the height of a long title", heightWith("A title that is far too long for the bar of a phone"), oneLine)
	want(t, "what it pushes out of the bar", scrolled(tb, ".bar.frame"), "")
}
