//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"testing"

	"interleave/e2e/sweep"
	"interleave/scenarios"
)

// codeLinesWhere lists the lines of code that meet a condition on rows, the rectangles of their text,
// and result, that of their value.
func codeLinesWhere(tb *tab, condition string) string {
	return eval[string](tb, `[...document.querySelectorAll("#code .pseudocode li")].filter((line) => {
		const range = document.createRange();
		range.selectNodeContents(line.querySelector("code"));
		const rows = [...range.getClientRects()], result = line.querySelector("b:not(:empty)")?.getBoundingClientRect();
		return `+condition+`;
	}).map((line) => line.textContent).join()`)
}

// TestPanelShowsTheDecidingLine reads the code at each report's failure, without a script.
func TestPanelShowsTheDecidingLine(t *testing.T) { testPanelShowsTheDecidingLine(t, sweep.Sample) }

func testPanelShowsTheDecidingLine(t *testing.T, cases sweep.Portion) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	for _, s := range sweep.Cases(cases, scenarios.All()) {
		openFailure(tb, base, s.ID)
		tb.unfold("code")
		for _, size := range [][2]int{{1366, 650}, {1440, 780}} {
			tb.size(size[0], size[1])
			wantInSight(t, tb, "#code .pseudocode li:has(.by-bug)")
			want(t, "the lines that their result interrupts", codeLinesWhere(tb, "result?.top < rows.at(-1).top - 6"), "")
		}
		tb.size(2560, 1300)
		want(t, "the lines that wrap in a very large window", codeLinesWhere(tb, "rows.at(-1).top > rows[0].top"), "")
	}
	const areInside = `[...document.querySelectorAll(".side>label")].every((e) => e.offsetLeft >= 0 && e.offsetLeft + e.offsetWidth <= e.parentNode.offsetWidth)`
	want(t, "whether the open panel holds its buttons", eval[bool](tb, areInside), true)
	tb.click("[for=side-open]")
	want(t, "whether the closed panel holds its button", eval[bool](tb, areInside), true)
}

// TestBarIsNotCut opens the longest titles and names of runs.
func TestBarIsNotCut(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	for _, run := range []string{
		"kafka-kip-101?p=limit", "hdds-13086?p=turns", "hdds-16804?p=before-13086", "hdds-17579?p=linearizable-laf",
		"hdds-17458?v=om2.wait&p=control-together",
	} {
		tb.open(base + "/s/" + run)
		for _, width := range []int{1366, 820, 390} {
			tb.size(width, 844)
			want(t, fmt.Sprint("what is cut in ", run, " at ", width), scrolled(tb, ".bar.frame, .ttl, #run-name>span:not(.sr)"), "")
		}
	}
}

func TestTipWaitsForThePointer(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1366, 650)
	openLive(tb, at(common(t), "e=a1"))
	const isHeldBack = `getComputedStyle(document.querySelector(".event:hover"), "::after").display === "none"`
	tb.click(".stage .event[data-tip]")
	tb.wait("#view[data-step='2'] .event:hover")
	want(t, "whether the tip is held back after a click", eval[bool](tb, isHeldBack), true)
	tb.step("move the pointer", func(ctx context.Context) error {
		to, err := tb.aim(ctx, ".event:hover")
		if err != nil {
			return err
		}
		to.X += 10
		return to.send(ctx, "mouseMoved")
	})
	want(t, "whether the tip is held back after a move", eval[bool](tb, isHeldBack), false)
}

// TestEndingsDoNotScrollInFirefox opens boxes whose text fills their width or their height.
func TestEndingsDoNotScrollInFirefox(t *testing.T) {
	t.Parallel()
	base := common(t)
	f := startFirefox(t, 650)
	for _, run := range []string{"hdds-17458?k=15&p=report", "hdds-17579?p=limit", "kafka-kip-101?p=kip-279"} {
		f.open(base + "/s/" + run)
		f.wait(".endings")
		want(t, "whether a box scrolls", f.evaluate(`String([...document.querySelectorAll(".endings, .ending")].some((box) => box.scrollTopMax + box.scrollLeftMax > 0))`), "false")
	}
}

func TestLinkKeepsWhatIsOpen(t *testing.T) {
	t.Parallel()
	const fragment, opened = "#tab=code&columns=more", "#view:has(#code[open]):has(.more-places :checked)"
	atStep := func(n int) string { return fmt.Sprintf("%s/s/hdds-16810?k=%d&p=report", common(t), n) }
	tb := newTab(t, scriptOn)
	openLive(tb, atStep(4))
	entries := eval[int](tb, "history.length")
	tb.click("#code>summary")
	tb.click(".more-places label")
	tb.awaitsAddress(atStep(4) + fragment)
	want(t, "the entries of the history", eval[int](tb, "history.length"), entries)
	tb.click("#go-forward")
	tb.awaitsAddress(atStep(5) + fragment)
	tb.click("[popovertarget=share]")
	receiver := newTab(t, scriptOn)
	openLive(receiver, eval[string](tb, `document.querySelector("#share .first input").value`))
	receiver.wait(opened + `[data-step="5"]`)

	tb.reload()
	tb.wait(opened)
	tb.click("#why>summary")
	tb.click(".more-places label")
	tb.awaitsAddress(atStep(5))
}
