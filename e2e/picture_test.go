//go:build browser

package e2e_test

import "testing"

// TestPictureStays checks on a laptop that no place moves when a chapter adds a button, a second
// timeline or another place, and that a dimmed state keeps its fill.
// TestOnePicture of package storyview compares the markup of all chapters.
func TestPictureStays(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	tb.size(1366, 650)
	for ticket, chapters := range map[string][]string{
		"17458": {"same-list", "tidies-up", "om2-asked?answer=shown", "patch"},
		"16832": {"om1-starts", "om2-leads?answer=shown", "download-fails", "patch?answer=shown"},
		"16804": {"order", "old-order", "nothing-left"},
	} {
		first := ""
		for _, chapter := range chapters {
			tb.open(base + "/s/hdds-" + ticket + "/walk/" + chapter)
			tb.wait(".stage .front")
			corners := eval[string](tb, `[...document.querySelectorAll(".stage .place")]
				.map(p => p.getBoundingClientRect()).map(r => [r.left, r.top].map(Math.round)).join(" ")`)
			if first == "" {
				first = corners
			}
			want(t, "the places of "+ticket+"/"+chapter, corners, first)
		}
	}
	fillOf := func(chapter, place string) string {
		tb.open(base + "/s/hdds-17458/walk/" + chapter)
		return eval[string](tb, `getComputedStyle(document.querySelector("`+place+` .thing.flushed")).backgroundColor`)
	}
	want(t, "the fill of a dimmed entry", fillOf("om1-deletes", ".place.is-receded"), fillOf("tidies-up", ".place:not(.is-receded)"))
}
