//go:build browser

package e2e_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/scenarios"
)

// boxes lists the position and the size of all that must stand still.
const boxes = `[...document.querySelectorAll(".stage .node, .stage .place, .stage .switch, .time>.btn, #side-by-side")].map((e) => {
	const r = e.getBoundingClientRect();
	return [e.id || e.dataset.node || e.querySelector(".caption>*").textContent, r.left, r.top, r.width, r.height].join(" ");
})`

// pressNext presses Next, and waits for the step without polling.
const pressNext = `new Promise((done) => {
	new MutationObserver((_, observer) => { observer.disconnect(); done(); }).observe(document.getElementById("view"), {attributeFilter: ["data-step"]});
	document.getElementById("go-forward").click();
})`

// cutTexts lists the texts of the stage and the headline that end in an ellipsis or need scrolling.
const cutTexts = `[...document.querySelectorAll(".verdict :is(h1,.lead), .stage :is(.name,.role,.caption,.thing>b,.thing>small)")]
	.filter((e) => e.scrollWidth > e.clientWidth + 1 || e.matches(".lead") && e.scrollHeight > e.clientHeight + 2).map((e) => e.textContent.trim())`

// belowTheBar is by how many pixels the stage reaches under the timeline, or the page under the window.
const belowTheBar = `Math.ceil(Math.max(document.querySelector(".stage").getBoundingClientRect().bottom - document.querySelector(".time").getBoundingClientRect().top,
	document.documentElement.scrollHeight - innerHeight))`

// TestNothingJumps steps through the run of each report, on a small laptop and on a phone.
func TestNothingJumps(t *testing.T) {
	t.Parallel()
	base := common(t)
	for _, s := range scenarios.All() {
		t.Run(s.ID, func(t *testing.T) {
			tb := newTab(t, scriptOn)
			openLive(tb, base+"/s/"+s.ID+"?k=0&p=report")
			for _, size := range [][2]int{{1280, 720}, {390, 844}} {
				tb.size(size[0], size[1])
				tb.press(kb.Home)
				tb.wait("#view[data-step='0']")
				if over := eval[int](tb, belowTheBar); size[0] == 1280 && over > 0 {
					t.Errorf("at 1280 by 720 the stage is %d pixels too high", over)
				}
				stepThrough(t, tb, size[0] == 1280)
			}
		})
	}
}

// stepThrough presses Next to the end of the run. If isWide, no text may be cut either.
func stepThrough(t *testing.T, tb *tab, isWide bool) {
	t.Helper()
	first, length := eval[[]string](tb, boxes), eval[int](tb, `+document.getElementById("view").dataset.length`)
	if len(first) < 5 || length == 0 {
		t.Fatalf("%s has no stage, or no run", tb.location())
	}
	cut := map[string]bool{}
	for step := 1; step <= length; step++ {
		now := eval[struct{ Boxes, Cut []string }](tb, pressNext+".then(() => ({Boxes: "+boxes+", Cut: "+cutTexts+"}))")
		if !slices.Equal(now.Boxes, first) {
			t.Fatalf("step %d has moved boxes to %q", step, slices.DeleteFunc(now.Boxes, func(box string) bool { return slices.Contains(first, box) }))
		}
		for _, text := range now.Cut {
			cut[text] = true
		}
	}
	if isWide && len(cut) > 0 {
		t.Errorf("these texts are cut: %q", slices.Sorted(maps.Keys(cut)))
	}
}
