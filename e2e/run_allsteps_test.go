//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/scenarios"
)

// TestAllSteps goes along the list of a report's steps by a row and by the keyboard, and back to the story.
func TestAllSteps(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/s/hdds-17579?k=23&p=report&x=diagram")
		settled(tb, s)
		says(t, tb, "#column-23[aria-current]", "client → om2: read w2 (w1 locked)", "om2 → client: KEY_NOT_FOUND")
		tb.click("#column-20")
		tb.awaitsAddress(base + "/s/hdds-17579?k=20&p=report&x=diagram")
		tb.wait("#column-20[aria-current]")
		says(t, tb, "#column-20", "om2 → om3: entry 4: startup")
		if s == scriptOff {
			tb.click("#all-steps")
			tb.wait("#view[data-step='20'] .beats")
			return
		}
		tb.press(kb.ArrowLeft)
		tb.wait("#column-19[aria-current]")
		want(t, "the row that has the keyboard", eval[string](tb, "document.activeElement.id"), "column-19")
		tb.press("g")
		tb.wait("#view[data-step='19'] .beats")
		tb.unfold("log")
		tb.press(kb.ArrowLeft)
		tb.press("g")
		tb.wait("#why[open]>div:not([data-stale])")
		tb.press("g")
		want(t, "whether the key has kept the step", tb.exists("#why[open] #column-18[aria-current]"), true)
	})
}

// TestDiagram draws an opened file, and goes along it by a column, by a stretch of the whole run and
// by the keyboard: with a script and without.
func TestDiagram(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := openFile(t, s, "drawn/raft-handwritten.out")
		tb.unfold("steps")
		says(t, tb, ".shown", "Step 19")
		says(t, tb, "#column-19", "✕")
		tb.click("#column-17")
		tb.wait("#column-17[aria-current]")
		says(t, tb, ".shown", "Step 17")
		if s == scriptOn {
			tb.press(kb.ArrowLeft)
			tb.wait("#column-16[aria-current]")
			want(t, "the column that has the keyboard", eval[string](tb, "document.activeElement.id"), "column-16")
			tb.press("g")
			tb.wait("#steps:not([open])")
		} else {
			tb.unfold("steps")
			tb.click(".whole li:last-child a")
			tb.wait("#column-13[aria-current]")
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
			const overlapsInX = a.r.x < b.r.x + b.r.width - 1 && b.r.x < a.r.x + a.r.width - 1;
			const overlapsInY = a.r.y < b.r.y + b.r.height - 4 && b.r.y < a.r.y + a.r.height - 4;
			if (overlapsInX && overlapsInY) out.push(a.e.textContent + " | " + b.e.textContent);
		}
	}
	return out.join("\n");
})()`

// TestDiagramsOfFiles checks that no text of a diagram lies over another.
func TestDiagramsOfFiles(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"commit-shipped.out", "drawn/raft-handwritten.out"} {
		tb := openFile(t, scriptOn, name)
		tb.size(1440, 900)
		tb.unfold("steps")
		tb.wait(".drawn svg text")
		want(t, "the texts of "+name+" that lie over each other", eval[string](tb, collisions), "")
		axe(t, tb)
	}
}

// TestAllStepsFit checks that no report's list of steps scrolls sideways, and that one fits every window.
func TestAllStepsFit(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, s := range scenarios.All() {
		path := "/s/" + s.ID + "?p=report&x=diagram"
		tb.size(1440, 900)
		tb.open(base + path)
		want(t, "the rows of "+s.ID+" that overflow", scrolled(tb, ".all-steps>li"), "")
		if s.ID == "hdds-17579" {
			fits(t, tb, path)
		}
	}
	tb.size(1440, 900)
	axe(t, tb)
}
