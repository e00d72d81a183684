package e2e_test

import (
	"strings"
	"testing"

	"interleave/scenarios"
)

// TestCalm: the start page and the answer about each patch have few links, words, sizes and
// colours on their first screen.
func TestCalm(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOn)
	tb.size(1440, 900)
	calm := func(links, words int) {
		t.Helper()
		got := eval[struct{ Links, Words, Sizes, Colours int }](tb, counts)
		if got.Links > links || got.Words > words || got.Sizes > 4 || got.Colours > 5 {
			t.Errorf("%s: the first screen has %+v", tb.location(), got)
		}
	}
	tb.open(base + "/")
	var finished []string
	for _, s := range scenarios.All() {
		if s.Draft { // its words and its patch are still to come
			eval[bool](tb, "(document.getElementById("+quote(s.ID)+").remove(), true)")
		} else {
			finished = append(finished, s.ID)
		}
	}
	calm(25, 250)
	for _, id := range finished {
		tb.open(base + "/")
		tb.click("#" + id + " .signs")
		says(t, tb, "h1", "The patch fixes it.")
		calm(15, 150)
	}
}

// TestAnswerInTwoClicks: the start page leads to what the patch does not fix, and to a run
// that shows it: with a script and without.
func TestAnswerInTwoClicks(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base, tb := common(t), newTab(t, s)
		tb.open(base + "/")
		tb.click("#hdds-17458 .signs")
		says(t, tb, "#answer", "The patch fixes it.", "One thing stays open: While a save never finishes, “delete bucket” waits for ever.")
		tb.click("#answer .open a")
		if at := tb.location(); !strings.HasSuffix(at, "?p=limit-paused") {
			t.Errorf("“Show me” leads to %s", at)
		}
	})
}

// TestStartControls: whatever a report offers is at most two clicks from the start page.
func TestStartControls(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	tb.open(base + "/")
	tb.click("#hdds-17458 .more summary")
	for name, link := range map[string]string{
		"the failure": ".btn[href$='k=15&p=report#watch']", "the answer": ".signs", "the walkthrough": ".more a[href*='/walk/']", "challenges": ".more a[href$='/challenge']",
		"the start of a run": ".more a[href$='/s/hdds-17458']", "comparing": ".more a[href*='w=']", "the patched run": ".more a[href$='p=patched']",
		"a run without harm": ".more a[href$='p=control']", "the limit": ".more a[href$='p=limit']", "the handout": ".more a[href$='/walk']", "the report": ".more a[href$='/about']",
	} {
		if !eval[bool](tb, "!!document.querySelector("+quote("#hdds-17458 "+link)+")?.checkVisibility()") {
			t.Errorf("%s: no link %s", name, link)
		}
	}
	tb.click(`.bar a[href$="/teach"]`)
	says(t, tb, "h1", "Which bug do you want to teach?")
}
