package e2e_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// touch makes the tab one of a screen that is touched.
func (tb *tab) touch() {
	tb.t.Helper()
	tb.step("touch", func(ctx context.Context) error {
		_, err := chromedp.Call(ctx, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true, MaxTouchPoints: 5})
		return err
	})
}

// small are controls that are too small to be touched: those that stand by themselves,
// and not in a sentence. The stage and the bar trade size for room, and axe holds them to 24 pixels.
const small = `[...document.querySelectorAll("a[href], button, select, input:not([type=hidden]), summary, label.tick")].filter((e) => {
	const r = e.getBoundingClientRect();
	return e.checkVisibility() && r.width > 0 && r.height < 43.5 && !e.closest(".sr, .skips, .stage, .bar.frame, #slider, p, li li, dd, td, thead th, .verdict, .notices, caption, .lk, h1, h2, h3, .claims, .passed") && !e.matches(".since, .term, input[type=checkbox], input[type=radio]");
}).map((e) => (e.className || e.tagName) + " " + e.textContent.trim().slice(0, 20) + " " + Math.round(e.getBoundingClientRect().height)).join("; ")`

// touched holds that on a phone a page that is open fits its width, that what is pressed
// is large enough to be touched, and that a step page says its step on the first screen
// and leads to the other pages.
func touched(t *testing.T, tb *tab, path string) {
	t.Helper()
	tb.touch()
	tb.size(390, 664)
	tb.screenshot("phone-" + strings.NewReplacer("/", "-", "?", "-").Replace(path)[:min(len(path), 40)])
	if found := eval[string](tb, tooWide); found != "" {
		t.Errorf("%.120s, touched: the page is too wide by %s", path, found)
	}
	if found := eval[string](tb, `document.getElementById("presets")?.showPopover(); `+small); found != "" {
		t.Errorf("%.120s: too small to be touched: %s", path, found)
	}
	if !tb.exists("#view[data-step]:not([data-chapter])") {
		return
	}
	eval[any](tb, `document.getElementById("presets").hidePopover()`)
	says(t, tb, ".time .pos", "Step "+tb.attr("#view", "data-step"))
	if !eval[bool](tb, `(r => r.width > 0 && r.bottom <= innerHeight)(document.querySelector(".time .pos").getBoundingClientRect())`) {
		t.Errorf("%.120s: the step is not on the first screen", path)
	}
	tb.click(":is(.bar,.top) [popovertarget=more]")
	tb.wait("#more:popover-open")
	for _, lead := range []string{"/walk/", "/about", "/check"} {
		if !eval[bool](tb, fmt.Sprintf(`[...document.querySelectorAll("#more a")].some((a) => a.checkVisibility() && a.pathname.includes(%q))`, lead)) {
			t.Errorf("%.120s: no way to %s", path, lead)
		}
	}
}
