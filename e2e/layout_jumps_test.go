//go:build browser

package e2e_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"interleave/e2e/sweep"
	"interleave/engine/enginetest"
	"interleave/scenarios"
)

// boxes lists the position and the size of all that must stand still. A switch may lose its word.
// A phone's dock scrolls to the node that acts next, so its boxes stand still within it.
const boxes = `[...document.querySelectorAll(".stage .node, .stage .place, .stage .switch, .stage .event-slot, .stage .column-head, .time>.btn, #side-by-side")].map((e) => {
	const r = e.getBoundingClientRect();
	const name = e.id || e.dataset.node || e.dataset.place || e.className;
	return [name, r.right + (e.closest(".dock")?.scrollLeft ?? 0), r.top, e.matches(".switch") || r.width, r.height].join(" ");
})`

// pressNext presses Next, and waits for the step without polling.
const pressNext = `new Promise((done) => {
	const stepObserver = new MutationObserver((_, observer) => { observer.disconnect(); done(); });
	stepObserver.observe(document.getElementById("view"), {attributeFilter: ["data-step"]});
	document.getElementById("go-forward").click();
})`

// belowTheBar is by how many pixels the diagram reaches under the timeline, or the page under the window.
const belowTheBar = `Math.ceil(Math.max(
	document.querySelector(".stage").getBoundingClientRect().bottom - document.querySelector(".time").getBoundingClientRect().top,
	document.documentElement.scrollHeight - innerHeight))`

// TestNothingJumps steps through the run of each report, and through a random one, on a laptop and on a phone.
func TestNothingJumps(t *testing.T) { testNothingJumps(t, sweep.Sample) }

func testNothingJumps(t *testing.T, p sweep.Portion) {
	t.Parallel()
	var starts []string
	for _, s := range scenarios.All() {
		random := enginetest.RandomRun(s, rand.New(rand.NewPCG(7, 6)))
		starts = append(starts, "/s/"+s.ID+"?k=0&p=report", random.AtStep(0).String())
	}
	base := common(t)
	for i, start := range sweep.Cases(p, starts) {
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			tb := newTab(t, scriptOn)
			for _, size := range [][2]int{{1366, 650}, {390, 844}} {
				tb.size(size[0], size[1])
				openLive(tb, base+start)
				stepThrough(t, tb)
			}
		})
	}
}

func TestDiagramEndsAboveTheBar(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	for _, s := range scenarios.All() {
		openLive(tb, base+"/s/"+s.ID+"?k=0&p=report")
		if over := eval[int](tb, belowTheBar); over > 0 {
			t.Errorf("at 1280 by 720 the diagram of %s is %d pixels too high", s.ID, over)
		}
	}
}

// stepThrough presses Next to the end of the run. No box may move, and no text may be cut.
func stepThrough(t *testing.T, tb *tab) {
	t.Helper()
	first := eval[[]string](tb, boxes)
	length := eval[int](tb, `+document.getElementById("view").dataset.length`)
	if len(first) < 5 || length == 0 {
		t.Fatalf("%s has no diagram, or no run", tb.location())
	}
	const stepAndMeasure = pressNext + ".then(() => ({Boxes: " + boxes + ", Cut: " + diagramFaults + ".split('; ').filter(Boolean)}))"
	cut := map[string]bool{}
	for step := 1; step <= length; step++ {
		now := eval[struct{ Boxes, Cut []string }](tb, stepAndMeasure)
		if !slices.Equal(now.Boxes, first) {
			moved := slices.DeleteFunc(now.Boxes, func(box string) bool { return slices.Contains(first, box) })
			t.Fatalf("%s has moved boxes to %q", tb.location(), moved)
		}
		for _, text := range now.Cut {
			cut[text] = true
		}
	}
	if len(cut) > 0 {
		t.Errorf("stepping to %s showed the layout faults %q, want none", tb.location(), slices.Sorted(maps.Keys(cut)))
	}
}

// New text in Share makes Chromium restyle all that depends on a :has() of the page, which triples a step's restyling.
func TestStepLeavesClosedShareAlone(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17458?k=0&p=report")
	eval[bool](tb, `(self.edits = 0, new MutationObserver(() => edits++).observe(document.getElementById("share"), {subtree: true, childList: true}), true)`)
	tb.click("#go-forward")
	tb.wait(`#view[data-step="1"]`)
	want(t, "edits of the closed menu", eval[int](tb, "edits"), 0)
}
