//go:build browser

package e2e_test

import "testing"

// TestPictureStays checks on a laptop that no place moves within an arrangement: not with a
// button, a version or a result, and that a dimmed state keeps its fill.
// TestOnePicture of package storyview compares the markup of all chapters.
func TestPictureStays(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	tb.size(1366, 650)
	for ticket, chapters := range map[string][]string{
		"17458": {"fixes", "fixes?answer=trustearly", "fixes?answer=waitevicted"},
		"16832": {"second-om", "second-om?answer=shown", "om3-joins"},
		"16804": {"timing", "timing?answer=oldwaiting", "fixes?answer=keepwaiting"},
	} {
		first := ""
		for _, chapter := range chapters {
			tb.open(base + "/s/hdds-" + ticket + "/walk/" + chapter)
			tb.wait(".stage .place")
			corners := eval[string](tb, `[...document.querySelectorAll(".stage .place")]
				.map(p => p.getBoundingClientRect()).map(r => [r.left, r.top].map(Math.round)).join(" ")`)
			if first == "" {
				first = corners
			}
			want(t, "the places of "+ticket+"/"+chapter, corners, first)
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
