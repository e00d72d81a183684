//go:build browser

package e2e_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// screens are the windows in which a patched run's end is measured.
var screens = [][2]int{{1440, 780}, {1366, 650}, {1280, 720}, {820, 1180}, {390, 844}}

// The ends of the tickets' patched runs. The patches of the first three have a gap or a regression.
const (
	cured17458 = "/s/hdds-17458?v=om1.wait.om2.wait&a=5&p=report"
	cured17579 = "/s/hdds-17579?v=om1.term-check.om2.term-check&a=7&p=lesson"
	cured16810 = "/s/hdds-16810?v=d1.cap.d2.cap.d3.cap&a=4&p=report"
	cured16832 = "/s/hdds-16832?v=a.add-always.b.add-always.c.add-always&a=7&p=report"
	cured16804 = "/s/hdds-16804?v=d1.requeue&a=2&p=lesson"
)

// isQuoteShown tells whether the cure's quote lies inside the box that clips it.
const isQuoteShown = `(() => {
	const quote = document.querySelector(".stage .quote");
	const inner = quote.getBoundingClientRect();
	const outer = quote.closest(".cure, .value > .averted").getBoundingClientRect();
	return inner.right <= outer.right + 1 && inner.bottom <= outer.bottom + 1;
})()`

// Each ticket ends with one green cell. Its quote is never cut, and shows on a laptop.
func TestCureFitsItsCell(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	for _, link := range []string{cured17458, cured17579, cured16810, cured16832, cured16804} {
		tb.open(base + link)
		want(t, "the number of green cells of "+link, len(tb.texts(".stage .cured")), 1)
		for _, size := range screens {
			tb.size(size[0], size[1])
			want(t, fmt.Sprint("the faults of ", link, size), eval[string](tb, diagramFaults), "")
			if size[0] >= 1280 && !eval[bool](tb, isQuoteShown) {
				t.Errorf("%s at %v leaves its quote to the tip, want it in the cell", link, size)
			}
		}
	}
}

// isLimitInSight tells whether nothing covers the corners of the note on other runs.
const isLimitInSight = `(() => {
	const note = document.querySelector(".patch-limit > p");
	const r = note.getBoundingClientRect();
	const corners = [[r.left + 6, r.top + 6], [r.right - 6, r.bottom - 6]];
	return corners.every(([x, y]) => note.contains(document.elementFromPoint(x, y)));
})()`

// isStoryEndReachable scrolls the story to its end, and tells whether that lies above the note.
const isStoryEndReachable = `(() => {
	const story = document.querySelector("#why-panel, #story");
	if (!story.checkVisibility()) return true;
	for (const box of [story, story.closest(".panes")]) box.scrollTop = box.scrollHeight;
	const top = document.querySelector(".patch-limit > p").getBoundingClientRect().top;
	return story.querySelector(".narrative").getBoundingClientRect().bottom <= top;
})()`

// The line under the headline states the result. The patch's limit is a note that stays in sight, on Run and in
// an embed. A phone has it below the diagram.
func TestLimitFollowsTheResult(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	for _, link := range []string{
		cured17458,
		cured16810,
		"/s/hdds-16810?a=7&p=converges",
		"/s/hdds-17458/embed?v=om1.wait.om2.wait&a=5&p=report",
	} {
		tb.open(base + link)
		says(t, tb, `.patch-limit[data-tone="warn"]`, "In other runs, the patch")
		if tb.text("#verdict") == "" {
			t.Errorf("%s has no result under its headline", link)
		}
		for _, size := range slices.Concat(screens, [][2]int{{1100, 650}}) {
			tb.size(size[0], size[1])
			where := fmt.Sprint(link, " at ", size)
			cut := eval[int](tb, `(e => e.scrollHeight - e.clientHeight)(document.querySelector(".verdict > div"))`)
			want(t, "the pixels that are cut off the headline of "+where, cut, 0)
			if isPhone := size[0] <= 700; isPhone {
				eval[bool](tb, `document.querySelector(".patch-limit").scrollIntoView({block: "center"}), true`)
				want(t, "whether the note can be reached on "+where, eval[bool](tb, isLimitInSight), true)
				continue
			}
			want(t, "whether the note is in sight on "+where, eval[bool](tb, isLimitInSight), true)
			want(t, "whether the story can be read to its end on "+where, eval[bool](tb, isStoryEndReachable), true)
			want(t, "whether the note is still in sight on "+where, eval[bool](tb, isLimitInSight), true)
		}
	}
}

// hiddenDiffHeight is the number of pixels of the patch's diff that lie below the top of the note.
const hiddenDiffHeight = `(() => {
	const diff = document.querySelector("#why-panel .pseudocode, #story .pseudocode").getBoundingClientRect();
	return Math.max(0, Math.round(diff.bottom - document.querySelector(".patch-limit").getBoundingClientRect().top));
})()`

// A diff whose removed line shows, and whose added line does not, would misstate the patch.
func TestLimitLeavesTheDiff(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	for _, link := range []string{cured17458, cured16810, strings.Replace(cured17458, "?", "/embed?", 1)} {
		tb.open(common(t) + link)
		for _, size := range [][2]int{{1440, 780}, {1280, 720}} {
			tb.size(size[0], size[1])
			want(t, fmt.Sprint("the pixels of the diff under the note on ", link, " at ", size), eval[int](tb, hiddenDiffHeight), 0)
		}
	}
}

// On a phone, the note follows the diagram, and stays in sight in the story. It neither moves nor covers the buttons.
func TestLimitLeavesTheButtons(t *testing.T) {
	t.Parallel()
	const dockTop = `Math.round(document.querySelector(".dock").getBoundingClientRect().top)`
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, common(t)+"/s/hdds-17458?v=om1.wait.om2.wait&a=4&p=report")
	tb.click("#show-events")
	before := eval[int](tb, dockTop)
	tb.click("#go-forward")
	tb.wait(".patch-limit > p")
	want(t, "the top of the buttons after the last step", eval[int](tb, dockTop), before)
	const followsDiagram = `document.querySelector(".patch-limit > p").getBoundingClientRect().top >= document.querySelector(".stage").getBoundingClientRect().bottom`
	want(t, "whether the note follows the diagram", eval[bool](tb, followsDiagram), true)
	tb.click("[for=pane-panel]")
	want(t, "whether the note is in sight in the story", eval[bool](tb, isLimitInSight), true)
}
