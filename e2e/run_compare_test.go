//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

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
		says(t, tb, ".verdict h1", "Unpatched: ✕", "Patched: ✓")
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
		tb.awaitsAddress(base + "/s/hdds-17458?k=15&w=patched-om1&p=report")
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

// For every scenario, the reported run and its patched run fit side by side at each window size.
func TestCompareReports(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, s := range scenarios.All() {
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
