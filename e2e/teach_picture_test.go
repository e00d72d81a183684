//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// TestChosenWordsMarkCells points at the two kinds of BCSID, whose confusion is the bug.
func TestChosenWordsMarkCells(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-16810/walk/healthy?answer=shown")
	for _, cell := range []string{"d3/block/b1", "d3/container/bcsid"} {
		tb.click(`.says [data-names-cells="` + cell + `"]`)
		tb.wait(`.is-mentioned[data-shows="` + cell + `"]`)
		want(t, "the visibly marked cells", eval[int](tb, `[...document.querySelectorAll(".thing.is-mentioned")]
			.filter(e => e.clientHeight > 1 && getComputedStyle(e).outlineStyle === "solid").length`), 1)
	}
}

// TestClassReturnsFromStrips moves an event of a chapter, and leads the students back to that chapter.
func TestClassReturnsFromStrips(t *testing.T) {
	t.Parallel()
	const chapter = "/s/hdds-17458/walk/summary"
	teacher, classroom := startClass(t, common(t)+chapter)
	student := newTab(t, scriptOn)
	openLive(student, classroom)
	teacher.click("#look")
	teacher.click("#move-event")
	teacher.click(`[data-moment]:not([aria-current])`)
	teacher.wait(`html[data-at*="i="]`)
	student.wait("#view:not([data-chapter])")
	teacher.click("#go-walk")
	student.wait("#view[data-chapter=summary]")
}

// TestPhoneLeavesTwoRuns goes from a picture of two runs to one of a single run, which must stay stacked.
func TestPhoneLeavesTwoRuns(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	tb.motion(false)
	openLive(tb, common(t)+"/s/hdds-17579/walk/in-short")
	tb.wait(".two-runs")
	tb.press(kb.ArrowLeft)
	tb.wait("#view[data-chapter=patched]")
	want(t, "the layout of the table", eval[string](tb, `getComputedStyle(document.querySelector(".column-sections")).display`), "flex")
}
