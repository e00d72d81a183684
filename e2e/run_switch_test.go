//go:build browser

package e2e_test

import (
	"strings"
	"testing"
)

// TestSwitchIsAnnounced checks that a screen reader hears the verdict and the ending after a
// change of versions, and no ending after a step.
func TestSwitchIsAnnounced(t *testing.T) {
	t.Parallel()
	base := startSearching(t)
	tb := newTab(t, scriptOn) // a new server has to search after the change
	openLive(tb, at(base, "v=om1.wait&k=15&p=report"))
	tb.click("#patch-om2")
	tb.wait("#view:not([data-pending]) #ending-second[aria-current]")
	says(t, tb, "#say", "Step 15 of", tb.text("#verdict"), "Patched: "+tb.text("#ending-second .sr"))
	tb.click("#go-forward")
	tb.wait("#view[data-step='16']")
	if said := tb.text("#say"); strings.Contains(said, "Patched:") {
		t.Errorf("a step announces %q, want no mention of the patched run", said)
	}
}

// TestOtherOrder flips a node's switch and back, opens the other order from the failure, and undoes that.
func TestOtherOrder(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.size(1440, 900)
	openLive(tb, at(base, "k=15&p=report"))
	tb.motion(false)
	tb.unfold("code")
	tb.wait("#code .pseudocode [data-change=removed][data-ran]")
	tb.click("#patch-om2")
	tb.wait("#view:not([data-pending]) #code .pseudocode [data-change=added][data-ran]")
	tb.click("#patch-om2")
	tb.unfold("why")
	tb.click("#other-order")
	tb.wait("#view[data-step='22']:not([data-pending]) .verdict.is-outcome:not(.bad)")
	tb.click("#other-moments")
	tb.wait("#view[data-step='25']:not([data-pending]) .verdict:not(.bad)")
	tb.unfold("code")
	tb.wait("#code .pseudocode [data-change=removed][data-ran]")
	tb.click("#undo-move")
	tb.wait("#view[data-step='15'] #code .pseudocode .by-bug")

	openLive(tb, base+"/s/hdds-16810?k=12&p=report")
	tb.click("#other-order")
	tb.wait("#view[data-step='14']:not([data-pending]) .verdict.is-outcome:not(.bad)")
	tb.click("#take-back")
	tb.wait("#view[data-step='12'] .verdict.bad")
}
