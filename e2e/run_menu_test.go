//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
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
