package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// screens are what browsers leave of the three sizes that pages are made for.
var screens = []struct {
	name          string
	width, height int
}{{"1440", 1440, 789}, {"1280", 1280, 585}, {"390", 390, 664}}

// hidden are the first cells that break a property, or else that changed, of tables that
// are wider than a phone, where they are out of sight sideways.
const hidden = `[...document.querySelectorAll(".widelog, .wideboard")].flatMap((box) => {
	const cell = box.querySelector(".breaks") ?? box.querySelector(".add, .chg, .del");
	if (!cell || !box.checkVisibility()) return []; // it is folded
	const c = cell.getBoundingClientRect(), b = box.getBoundingClientRect(), lane = box.querySelector("tbody th").getBoundingClientRect();
	return c.left >= lane.right - 1 && c.right <= b.right + 1 ? [] : [cell.textContent.trim()];
}).join("; ")`

// TestWideTables: on a phone a table that is wider scrolls to what the page speaks of, at the
// start and with each step.
func TestWideTables(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOn)
	tb.size(390, 664)
	for _, path := range []string{"/s/hdds-17579?k=22&p=report", "/s/hdds-16832?p=report", "/s/hdds-16804?p=report"} {
		openLive(tb, base+path)
		want(t, path+": what is out of sight", eval[string](tb, hidden), "")
	}
	for range 5 {
		step := tb.attr("#view", "data-step")
		tb.press(kb.ArrowLeft)
		tb.awaits("the step before "+step+", with all in sight", func() bool { return tb.attr("#view", "data-step") != step && eval[string](tb, hidden) == "" })
	}
}
