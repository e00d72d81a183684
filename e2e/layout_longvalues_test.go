//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios"
)

// clipped lists texts of which a part cannot be seen and nothing scrolls to it, and
// those that touch each other in a header.
const clipped = `(() => {
	const out = new Set();
	const unseen = (e) => e.matches("body *") && (getComputedStyle(e).clipPath !== "none" || unseen(e.parentElement)); // for whoever listens
	const shown = (e) => e.checkVisibility({visibilityProperty: true, opacityProperty: true}) &&
		!e.closest(".sr, .track .tells, .paper, [popover]:not(:popover-open)") && !unseen(e);
	const styles = new Map();
	const overflowOf = ({position, overflowX, overflowY}) => ({position, overflowX, overflowY});
	const style = (e) => styles.get(e) ?? styles.set(e, overflowOf(getComputedStyle(e))).get(e);
	const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
	for (let n = walker.nextNode(); n; n = walker.nextNode()) {
		const e = n.parentElement, text = n.textContent.trim();
		if (!text || !shown(e) || e.closest("script, style, noscript, option, svg")) continue;
		const range = document.createRange();
		range.selectNodeContents(n);
		const box = e.closest(".cell, .btn")?.getBoundingClientRect();
		for (const r of range.getClientRects()) {
			if (r.width === 0) continue;
			if (box && (r.left < box.left - 1 || r.right > box.right + 1)) out.add(text.slice(0, 40) + " is wider than its box");
			for (let b = e; b && b !== document.body; b = b.parentElement) {
				const s = style(b);
				if (s.overflowX === "visible" && s.overflowY === "visible" && s.position !== "fixed") continue;
				const c = b.getBoundingClientRect();
				if (s.position === "fixed") break;
				const cutsX = /hidden|clip/.test(s.overflowX), cutsY = /hidden|clip/.test(s.overflowY);
				if (/auto|scroll/.test(s.overflowX + s.overflowY)) { // scrolls to its end, and not to what lies before its start
					if (r.top + b.scrollTop < c.top - 1) out.add(text.slice(0, 40) + " (above ." + b.className + ")");
					break;
				}
				// Such a text ends in an ellipsis, and a tab has all of it.
				if (b.matches(".ttl, .brand, .chosen-run span") || b.closest(".thing[title], .lane-titles, .wave")) break;
				if (innerWidth < 1280 && b.closest(".stage, .verdict, .happened")) break;
				const isCutSideways = cutsX && (r.left < c.left - 1 || r.right > c.right + 1);
				const isCutVertically = cutsY && (r.top < c.top - 2 || r.bottom > c.bottom + 2);
				if (isCutSideways || isCutVertically) {
					out.add(text.slice(0, 40) + " (in ." + b.className + ")");
					break;
				}
			}
		}
	}
	for (const e of document.querySelectorAll(".mid, .menu:popover-open")) {
		const scrollsSideways = e.scrollWidth > e.clientWidth + 1 && /auto|scroll/.test(getComputedStyle(e).overflowX);
		if (scrollsSideways) out.add("." + e.className + " scrolls sideways");
	}
	for (const head of document.querySelectorAll("header")) { // what stands in a line has room there
		const bar = head.getBoundingClientRect(), texts = [];
		for (const w = document.createTreeWalker(head, NodeFilter.SHOW_TEXT); w.nextNode();) {
			const n = w.currentNode, e = n.parentElement, range = document.createRange();
			if (!n.textContent.trim() || !shown(e) || e.closest(".ttl, .chosen-run")) continue;
			range.selectNodeContents(n);
			for (const r of range.getClientRects()) if (r.width > 1) texts.push({e, r});
		}
		for (const {e, r} of texts) {
			if (r.top < bar.top - 1 || r.bottom > bar.bottom + 1) out.add(e.textContent.trim().slice(0, 40) + " is higher than its header");
			const liesOver = (o) => o.e !== e && r.left <= o.r.left && r.right > o.r.left + 1 && r.top < o.r.bottom - 4 && o.r.top < r.bottom - 4;
			for (const o of texts) {
				if (liesOver(o)) out.add(e.textContent.trim().slice(0, 40) + " lies over " + o.e.textContent.trim().slice(0, 40));
			}
		}
	}
	for (const e of document.querySelectorAll(".cell")) { // a name breaks behind an underscore, and where there is room not at all
		if (!shown(e) || !/^[A-Z_]{8,}$/.test(e.textContent.trim())) continue;
		const lines = (n) => {
			const range = document.createRange();
			range.selectNodeContents(n);
			return new Set([...range.getClientRects()].filter((r) => r.width > 0).map((r) => Math.round(r.top))).size;
		};
		const texts = [];
		for (const w = document.createTreeWalker(e, NodeFilter.SHOW_TEXT); w.nextNode();) texts.push(w.currentNode);
		const hasRoom = innerWidth >= 1180 && e.matches(".cell") && !e.closest("table:has(.sides)");
		if (texts.some((n) => lines(n) > 1) || hasRoom && lines(e) > 1) out.add(e.textContent.trim() + " in " + lines(e) + " lines");
	}
	return [...out].join("\n");
})()`

// tooWide says by how much a page is wider than the window, and what is.
const tooWide = `(() => {
	const by = document.documentElement.scrollWidth - document.documentElement.clientWidth;
	const sticksOut = (e) => e.checkVisibility() && e.getBoundingClientRect().right > innerWidth + 1 &&
		!e.parentElement.closest(".track, .matrixbox, .ledbox, .boardbox");
	const describe = (e) => e.tagName + "." + e.className + " " + e.textContent.trim().slice(0, 20);
	return by <= 0 ? "" : by + " pixels: " + [...document.querySelectorAll("body *")].filter(sticksOut).slice(0, 4).map(describe).join("; ");
})()`

// heightLeft is the height that is left beside what keeps its place.
const heightLeft = `(() => {
	let taken = 0;
	for (const e of document.querySelectorAll("body *")) {
		if (!/fixed|sticky/.test(getComputedStyle(e).position)) continue;
		if (!e.checkVisibility() || e.closest(".stay, table, .sr, .skips, .status")) continue;
		taken += e.getBoundingClientRect().height;
	}
	return Math.round(innerHeight - taken);
})()`

// fits holds that a page fits every window: no text is cut where nothing scrolls to its
// end; down to 256 CSS pixels nothing scrolls
// sideways; and at 400 % of a usual window what keeps its place leaves half of it.
func fits(t *testing.T, tb *tab, path string, also ...func(width int)) {
	t.Helper()
	for _, size := range []struct {
		width, height int
		clipped       bool
	}{{1440, 900, true}, {1280, 720, true}, {1000, 700, true}, {820, 1180, true}, {720, 450, false}, {390, 844, true}, {256, 640, false}} {
		tb.size(size.width, size.height)
		if size.clipped {
			if found := eval[string](tb, clipped); found != "" {
				t.Errorf("%.120s at %d px has clipped text, want none:\n  %s", path, size.width, strings.ReplaceAll(found, "\n", "\n  "))
			}
		}
		if found := eval[string](tb, tooWide); found != "" {
			t.Errorf("%.120s: at %d pixels the page is too wide by %s", path, size.width, found)
		}
		for _, look := range also {
			look(size.width)
		}
	}
	tb.size(320, 256)
	if left := eval[int](tb, heightLeft); left < 128 {
		t.Errorf("%.120s: at 400 %% %d of 256 pixels are left for the board, want at least 128", path, left)
	}
}

// wordy is a machine that shows a name of 400 characters and a list of sixty.
type wordy struct{ engine.Machine }

func (m wordy) View(s engine.State, t engine.Tallies) engine.View {
	v := m.Machine.View(s, t)
	for i := range v.Panels {
		last := &v.Panels[i].Tables[len(v.Panels[i].Tables)-1] // none that is a row of slots
		last.Cells = append(last.Cells,
			engine.Cell{Key: "name", Label: "name", Value: strings.Repeat("abcdefghij", 40), Pinned: true},
			engine.Cell{Key: "all", Label: "all", Value: strings.TrimSuffix(strings.Repeat("member ", 60), " "), Pinned: true})
	}
	return v
}

// A value of 400 characters can be read in full where it is shown, at each window size.
func TestLongValues(t *testing.T) {
	t.Parallel()
	all := scenarios.All()[:1]
	build := all[0].Build
	all[0].Build = func(u engine.Setup) engine.Machine { return wordy{build(u)} }
	base := startScenarios(t, all)
	tb := newTab(t, scriptOn)
	path := "/s/hdds-17458?e=a1"
	tb.size(1440, 900)
	tb.open(base + path)
	tb.unfold("still")
	says(t, tb, "#still", strings.Repeat("abcdefghij", 40))
	fits(t, tb, path)
}
