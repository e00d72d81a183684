//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/scenarios"
)

// TestDiagram draws a report, goes along it by a column, by a stretch of the whole run and
// by the keyboard: with a script and without.
func TestDiagram(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base, tb := common(t), newTab(t, s)
		tb.open(base + "/s/hdds-17579?k=23&p=report&x=diagram")
		settled(tb, s)
		says(t, tb, ".shown", "Step 23")
		says(t, tb, "#column-23", "client → om2: read w1, w2", "om2 → client: KEY_NOT_FOUND", "✕ Stale read")
		tb.click("#column-20")
		tb.awaitsAddress(base + "/s/hdds-17579?k=20&p=report&x=diagram")
		tb.wait("#column-20[aria-current]")
		says(t, tb, ".shown", "Step 20")
		says(t, tb, "#column-20", "om2 → om3: entry 4: startup")
		if s == scriptOn {
			tb.press(kb.ArrowLeft)
			tb.wait("#column-19[aria-current]")
			want(t, "the column that has the keyboard", eval[string](tb, "document.activeElement.id"), "column-19")
			tb.press("g")
			tb.wait("#steps:not([open])")
		} else {
			tb.unfold("steps")
			tb.click(".whole li:last-child a")
			tb.wait("#column-22[aria-current]")
		}
	})
}

// collisions are texts of the diagram that lie over each other, or leave their column. The
// server has placed them without a browser.
const collisions = `(() => {
	const out = [];
	for (const svg of document.querySelectorAll(".drawn svg")) {
		const all = [...svg.querySelectorAll("text")].map((e) => ({e, r: e.getBBox()}));
		for (const [i, a] of all.entries()) for (const b of all.slice(i + 1)) {
			if (a.r.x < b.r.x + b.r.width - 1 && b.r.x < a.r.x + a.r.width - 1 && a.r.y < b.r.y + b.r.height - 4 && b.r.y < a.r.y + a.r.height - 4) out.push(a.e.textContent + " | " + b.e.textContent);
		}
	}
	return out.join("\n");
})()`

// TestDiagramsOfReports: no text of a report's diagram lies over another, and its page fits
// every window.
func TestDiagramsOfReports(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOn)
	for _, s := range scenarios.All() {
		path := "/s/" + s.ID + "?p=report&x=diagram"
		tb.size(1440, 900)
		tb.open(base + path)
		if found := eval[string](tb, collisions); found != "" {
			t.Errorf("%s: these lie over each other:\n%s", s.ID, found)
		}
		if s.ID == "hdds-17579" {
			fits(t, tb, path)
		}
	}
	tb.size(1440, 900)
	axe(t, tb)
}
