//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/e2e/sweep"
	"interleave/scenarios"
)

// TestCompare opens a report beside its patch, follows both runs, gives a
// component of the second another version, and leaves one run: with a script and without.
func TestCompare(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/s/hdds-17458?k=15&p=report")
		settled(tb, s)
		tb.click("#side-by-side")
		settled(tb, s)
		want(t, "the report beside its patch", tb.location(), base+"/s/hdds-17458?k=15&w=patched&p=report")
		says(t, tb, ".run-outcome", "✕", "✓")
		says(t, tb, ".pair>:first-child>h2", "om2 mistakes its delete marker for a snapshot")
		says(t, tb, ".pair>:last-child>h2", "om2 sees a delete marker, so DeleteBucket waits for a flush")
		says(t, tb, ".pair h2", "Unpatched", "OMs diverge", "Patched", "the patch takes effect")
		says(t, tb, ".pair>:first-child [data-node=om2] .apart", "CONTAINS_SNAPSHOT")
		says(t, tb, ".pair>:last-child [data-node=om2] .apart", "waits")
		tb.click("#go-forward")
		tb.awaitsAddress(base + "/s/hdds-17458?k=16&w=patched&p=report")
		tb.click(".jump")
		tb.awaitsAddress(base + "/s/hdds-17458?k=15&w=patched&p=report")
		tb.click("[id='patch-w.om2']")
		tb.awaitsAddress(base + "/s/hdds-17458?k=15&w=patched-om1&p=report")
		says(t, tb, "#verdict", "Both versions do the same in this run.")
		tb.click(".pair>:last-child>h2 a")
		tb.awaitsAddress(base + "/s/hdds-17458?k=15&w=patched-om1&p=report&x=b")
		says(t, tb, ".verdict h1", "The replicas have diverged: om1 deleted the bucket, om2 refused")
		tb.click("#side-by-side")
		tb.awaitsAddress(base + "/s/hdds-17458?k=15&w=patched-om1&p=report&x=from-b")
	})
}

// TestCompareKeys steps two runs with the keyboard alone: d leads to their difference.
func TestCompareKeys(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, base+"/s/hdds-16810?k=3&w=patched&p=report")
	tb.press("d")
	tb.awaitsAddress(base + "/s/hdds-16810?k=12&w=patched&p=report")
	tb.press(kb.ArrowLeft)
	tb.awaitsAddress(base + "/s/hdds-16810?k=11&w=patched&p=report")
	tb.press("1")
	tb.wait("#view[data-length='12']")
	if say := tb.text("#say"); !strings.Contains(say, "Patched") {
		t.Errorf("the announcement is %q, want it to contain %q", say, "Patched")
	}
}

// The keyboard reaches the events of two runs through a node's menu, and through the link "To the next events".
// They lead to the failure, at which the test looks at the fills of the cells.
func TestCompareEventsAndFills(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, at(common(t), "k=13&w=patched&p=report"))
	want(t, "whether a button of an event is shown", visible(tb, ".event"), false)
	tb.press(kb.Tab + kb.Tab + kb.Enter + kb.Tab)
	want(t, "the first stop after the link", eval[string](tb, "document.activeElement.id"), "on-s1")
	tb.press(kb.Tab + kb.Enter)
	tb.shows("14")

	eval[bool](tb, `(document.getElementById("w-events-om2-button").focus(), true)`)
	want(t, "whether the row stays without the focus", visible(tb, ".event"), false)
	tb.press(kb.Enter)
	tb.wait("#w-events-om2 :not([data-stale]) > #w-in-a2")
	tb.press(kb.Tab + kb.Enter)
	tb.shows("15")
	want(t, "the focus", eval[string](tb, "document.activeElement.id"), "w-events-om2-button")

	// Equal cells are paler than on Run, but keep their hue. A flagged cell is never pale, even if it is equal.
	fill := func(selector string) string {
		return eval[string](tb, "getComputedStyle(document.querySelector("+quote(selector)+")).backgroundColor")
	}
	applied := fill(".pair .applied:not(.apart)")
	want(t, "whether an equal entry has the fill of a different one", applied == fill(".pair .applied.apart"), false)
	want(t, "whether applied and flushed have one fill", applied == fill(".pair .flushed:not(.apart)"), false)
	want(t, "whether an equal cause has the pale text of its counterpart", eval[bool](tb, `new Set(
		[...document.querySelectorAll(".pair [data-node=om2] .deleted:not(.apart)")].map((e) => getComputedStyle(e).color)).size !== 2`), false)
}

// A class votes in a comparison without opening a menu, and sees the counts on the same buttons.
func TestVoteInCompare(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(common(t), "k=15&w=patched&p=report"))
	phone := newTab(t, scriptOn)
	phone.size(390, 844)
	openLive(phone, classroom)
	teacher.click("#vote")
	awaitText(phone, "#verdict", voteQuestion)
	wantInSight(t, phone, ".event-row .event")
	phone.click("#on-s2")
	phone.wait("#on-s2.voted")
	awaitText(teacher, "#present-now", "1 of 1 has voted")

	teacher.click("#vote")
	for _, tb := range []*tab{teacher, phone} {
		awaitText(tb, "#on-s2.won .votes", "1")
		wantInSight(t, tb, ".event-row .event")
	}
	teacher.click("#go-forward")
	phone.shows("16")
	want(t, "whether the row stays after the next step", visible(phone, ".event-row .event"), false)
}

// For every scenario, the reported run and its patched run fit side by side at each window size.
func TestCompareReports(t *testing.T) { testCompareReports(t, sweep.Sample) }

func testCompareReports(t *testing.T, p sweep.Portion) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, s := range sweep.Cases(p, scenarios.All()) {
		tb.size(1440, 900)
		tb.open(base + "/s/" + s.ID + "?p=report")
		tb.click("#side-by-side")
		tb.wait(".pair")
		both := strings.TrimPrefix(tb.location(), base)
		fits(t, tb, both)
	}
}

func visible(tb *tab, selector string) bool {
	return eval[bool](tb, "[..."+"document.querySelectorAll("+quote(selector)+")].some((e) => e.checkVisibility())")
}

// These tables are too wide to have their titles beside them, and in the smaller window too wide for one row.
func TestCompareShowsBothWideTables(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	for _, link := range []string{"17458?w=wait-delete-volume&p=delete-volume", "17579?w=om1.term-check&p=bound"} {
		tb.open(common(t) + "/s/hdds-" + link)
		tb.atEachSize([][2]int{{1280, 800}, {1280, 720}, {1366, 650}, {1440, 780}, {1100, 720}}, func([2]int) {
			wantInSight(t, tb, ".pair > div > h2 > :first-child")
			want(t, "whether the second run has a value in sight", countInSight(tb, ".pair > :last-child .column .thing") > 0, true)
		})
	}
}
