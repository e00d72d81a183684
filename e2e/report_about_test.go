//go:build browser

package e2e_test

import (
	"testing"
)

// A reader gets from the start page to a bug's Report page, to its claims, and to the state that shows one
// claim. A link to a claim unfolds the claims. Both work with and without scripts.
func TestAbout(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/")
		tb.click("#hdds-17458 a")
		tb.click(".sections a[href*='/about']")
		tb.wait("#verdict")
		says(t, tb, "main", "A deleted bucket comes back", "When does it happen?", "fixes the ticket’s bug", "What it fixes and leaves")
		awaitText(tb, "#claims>summary", "44 confirmed")
		if visible(tb, ".ledger") {
			t.Error("the claims are open")
		}
		tb.click("#claims>summary")
		says(t, tb, `[id="17458-10"] .lb`, "run")
		says(t, tb, `[id="17458-10"] .rs`, "confirmed")
		says(t, tb, `[id="17458-26"] .rs`, "not in the model")
		tb.click("label:has(#only-argued)")
		want(t, "claims that are argued", eval[int](tb, `[...document.querySelectorAll(".ledger>li")].filter(r => r.offsetHeight > 0).length`), 15)
		tb.click("label:has(#only-all)")
		tb.click(`[id="17458-10"] summary`)
		says(t, tb, `[id="17458-10"] dd:nth-of-type(1)`, "answer/4: om1 OK ≠ om2 CONTAINS_SNAPSHOT")
		tb.click(`[id="17458-10"] .small>a`)
		settled(tb, s)
		want(t, "the state of claim 10", tb.location(), base+"/s/hdds-17458?k=15&p=report")
		tb.open(base + "/s/hdds-17458/about#17458-30")
		if !visible(tb, `[id="17458-30"]`) {
			t.Error("a link to a claim does not show it")
		}
	})
}
