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

// unseen lists what a chapter tells and a reader does not see without scrolling: the title, the
// sentences, the question with its answers or the button, and beside them the picture. On a
// phone the picture may follow.
const unseen = `[...document.querySelectorAll("#chapter, .tale > .says > p, .tale > .outcome, .tale > .ask:not(details) :is(h2, .choice), #turn-next.main" + (innerWidth < 820 ? "" : ", .scene .who"))].map((e) => {
	const r = e.getBoundingClientRect(), bar = document.querySelector(".turns"), fixed = getComputedStyle(bar).position === "fixed" && !bar.contains(e);
	const low = fixed ? bar.getBoundingClientRect().top : innerHeight;
	if (r.height && r.top >= 0 && r.left >= 0 && r.right <= innerWidth + 1 && r.bottom <= low + 1) return "";
	return e.textContent.trim().slice(0, 40) + ": " + Math.round(r.bottom - low) + " pixels too low";
}).filter(Boolean).join("\n")`

// look checks at each size that all of a chapter is in sight.
func look(t *testing.T, tb *tab, shot string) {
	t.Helper()
	for _, screen := range screens {
		tb.size(screen.width, screen.height)
		if missed := eval[string](tb, "scrollTo(0, 0); "+unseen); missed != "" {
			t.Errorf("%s at %s:\n%s", tb.location(), screen.name, missed)
		}
		tb.screenshot(shot + "-" + screen.name)
	}
	tb.size(screens[0].width, screens[0].height)
}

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
