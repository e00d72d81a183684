//go:build browser

package e2e_test

import "testing"

// skipToFailure clicks ▶▶ until the page shows its run's failure. Each click must lead to the step that it names.
func skipToFailure(tb *tab) {
	tb.t.Helper()
	const maxClicks = 10
	failure := tb.attr("#mark-failure", "data-step")
	for range maxClicks {
		step := tb.attr("#next-key-event", "data-step")
		tb.click("#next-key-event")
		tb.wait("#view[data-step='" + step + "']")
		if step == failure {
			return
		}
	}
	tb.t.Errorf("%d clicks on ▶▶ lead to %s, want the failure at step %s", maxClicks, tb.location(), failure)
}

func TestNextKeyEventOnAPhone(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.size(390, 844)
		tb.open(common(t) + "/s/hdds-16832?k=0&p=report")
		settled(tb, s)
		skipToFailure(tb)
	})
}
