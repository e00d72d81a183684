//go:build browser

package e2e_test

import "testing"

// TestPictureStays checks on a laptop that no place moves within an arrangement: not with a
// button, a version or a result, and that a dimmed state keeps its fill.
// TestOnePicture of package walkthroughview compares the markup of all chapters.
func TestPictureStays(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	tb.size(1366, 650)
	for _, chapters := range [][]string{
		{"17458/walk/fixes", "17458/walk/fixes?answer=trustearly", "17458/walk/fixes?answer=waitevicted"},
		{"16832/walk/second-om", "16832/walk/second-om?answer=shown", "16832/walk/om3-joins"},
		{"16804/walk/timing", "16804/walk/timing?answer=oldwaiting"},
		{"16804/walk/fixes", "16804/walk/fixes?answer=keepwaiting"},
		{"17579/walk/timing", "17579/walk/timing?answer=oldreached"},
	} {
		first := ""
		for _, chapter := range chapters {
			tb.open(base + "/s/hdds-" + chapter)
			tb.wait(".stage .place")
			corners := eval[string](tb, `[...document.querySelectorAll(".stage .place")]
				.map(p => p.getBoundingClientRect()).map(r => [r.left, r.top].map(Math.round)).join(" ")`)
			if first == "" {
				first = corners
			}
			want(t, "the places of "+chapter, corners, first)
		}
	}
	fillOf := func(chapter, place string) string {
		tb.open(base + "/s/hdds-16092/walk/" + chapter)
		return eval[string](tb, `getComputedStyle(document.querySelector("`+place+` .thing")).backgroundColor`)
	}
	dimmed := fillOf("wrong-moment", "[data-place=rocksdb].is-receded")
	plain := fillOf("flushed?answer=shown", "[data-place=rocksdb]:not(.is-receded)")
	want(t, "the fill of a dimmed entry", dimmed, plain)
}

// On a laptop the text comes first, and the client's strip begins where the frames of the nodes do.
func TestChapterSharesOneLeftEdge(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.size(1280, 720)
	edge := func(selector, side string) int {
		return eval[int](tb, `Math.round(document.querySelector(`+quote(selector)+`).getBoundingClientRect().`+side+`)`)
	}
	for _, chapter := range []string{"17458/walk/is-back", "17579/walk/not-found", "17579/walk/timing"} {
		tb.open(common(t) + "/s/hdds-" + chapter)
		want(t, "the left edge of the strip in "+chapter, edge(".strip .node", "left"), edge(".mid .frame", "left"))
		want(t, "the left edge of the diagram's pane in "+chapter, edge(".mid", "left"), edge(".telling", "right"))
	}
}

// A constant stays on one line if its row has room for that.
func TestConstantKeepsItsLine(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.size(1280, 720)
	for _, chapter := range []string{"patched", "patched?answer=newreached"} {
		tb.open(common(t) + "/s/hdds-17579/walk/" + chapter)
		const status = `[data-place="leader-status"] .thing > b`
		want(t, "the status in "+chapter, tb.text(status), "LEADER_AND_NOT_READY")
		lines := eval[int](tb, `((text) => Math.round(text.clientHeight / parseFloat(getComputedStyle(text).lineHeight)))(
			document.querySelector(`+quote(status)+`))`)
		want(t, "its lines", lines, 1)
	}
}
