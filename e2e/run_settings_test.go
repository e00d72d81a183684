//go:build browser

package e2e_test

import (
	"fmt"
	"testing"
)

// Apply leads to a run with the bug, and the browser's Back returns to the earlier run.
func TestApplyAndBack(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		earlier := common(t) + "/s/hdds-17579?p=lesson"
		tb := newTab(t, s)
		tb.open(earlier)
		settled(tb, s)
		applyWayOfReading(tb, "leader-only")
		says(t, tb, ".passing", "changed from step 13 on")
		says(t, tb, "#ending-first", "stale leader-only read")
		tb.back()
		tb.awaitsAddress(earlier)
		settled(tb, s)
		says(t, tb, "#run-name", "Short run: one write")
		want(t, "whether the earlier run has a notice", tb.exists(".passing"), false)
	})
}

// coveredByNotes lists the parts of the page that lie under the notice of Apply, or under Compare's note on a gap.
const coveredByNotes = `[...document.querySelectorAll(".passing, .patch-limit:has(~ .mid > .pair)")].flatMap(note => {
	const a = note.getBoundingClientRect();
	const parts = innerWidth >= 1100 ? ".verdict, .mid, .side, .time" : note.matches(".passing") ? ".panes, .time" : ".mid, .time";
	const followsDiagram = innerWidth <= 700 && note.matches(".patch-limit");
	const isOnScreen = a.height > 0 && a.top >= 0 && a.bottom <= innerHeight;
	if (followsDiagram) return a.top >= document.querySelector(".mid").getBoundingClientRect().bottom - 1 ? [] : ["the diagram"];
	return [...document.querySelectorAll(parts)].filter(part => {
		const b = part.getBoundingClientRect();
		return Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
	}).map(part => part.className).concat(isOnScreen ? [] : ["(off the screen)"]);
}).join(", ")`

// isNoticeAmber tells whether the notice of Apply has the fill of a warning, or lets that of the note show through.
const isNoticeAmber = `(([red, , blue, alpha]) => red > blue || alpha === 0)(
	getComputedStyle(document.querySelector(".passing > .notices")).backgroundColor.match(/[\d.]+/g).map(Number))`

func TestNoticeOfApplyCoversNothing(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	for _, link := range []string{"v=om1.term-check.om2.term-check&p=lesson", "w=patched&p=lesson"} {
		tb.open(common(t) + "/s/hdds-17579?" + link)
		applyWayOfReading(tb, "allow-follower")
		says(t, tb, ".passing", "changed from step 13 on")
		says(t, tb, ".patch-limit", "reads through Ratis")
		tb.atEachSize([][2]int{{1280, 720}, {1366, 650}, {820, 1180}, {390, 844}}, func(size [2]int) {
			want(t, fmt.Sprint("what the notes of ", link, " cover at ", size), eval[string](tb, coveredByNotes), "")
		})
		want(t, "whether the notice of "+link+" is amber", eval[bool](tb, isNoticeAmber), false)
		tb.size(1280, 720)
	}
}

// applyWayOfReading chooses how the clients of HDDS-17579 read, and presses Apply.
func applyWayOfReading(tb *tab, way string) {
	tb.menu("setup")
	eval[string](tb, `document.getElementById("set-reads").value = `+quote(way))
	tb.click("#apply")
}

func TestSettingsForgetADismissedChoice(t *testing.T) {
	t.Parallel()
	const shown = `document.getElementById("set-reads").value`
	for name, dismissal := range map[string]gesture{"Escape": keystroke{key: "Escape"}, "a click outside": clickOn("#go-back")} {
		tb := newTab(t, scriptOn)
		openLive(tb, common(t)+"/s/hdds-17579?k=15&p=report")
		tb.menu("setup")
		own := eval[string](tb, shown)
		eval[string](tb, shown+` = "leader-only"`)
		dismissal.perform(tb)
		tb.menu("setup")
		want(t, "the choice after "+name, eval[string](tb, shown), own)
	}
}
