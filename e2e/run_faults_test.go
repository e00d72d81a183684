//go:build browser

package e2e_test

import (
	"fmt"
	"testing"
)

// TestSandbox partitions a leader from its menu, reconnects it, branches off, and returns.
func TestSandbox(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		report := common(t) + "/s/hdds-17579"
		tb := newTab(t, s)
		clickTo := func(selector, query string) {
			settled(tb, s)
			tb.click(selector)
			tb.awaitsAddress(report + query)
		}
		for _, width := range []int{820, 1366} {
			const rowHeight = `document.querySelector(".node[data-node=om2]").offsetTop - document.querySelector(".node[data-node=om1]").offsetTop`
			tb.size(width, 650)
			tb.open(report + "?e=w1")
			before := eval[int](tb, rowHeight)
			tb.click("#events-om1-button")
			clickTo("#in-ct1", "?v=cut.on&e=w1.ct1")
			tb.wait("[data-node=om1].cut-off")
			want(t, fmt.Sprint("the height of the leader's row at width ", width), eval[int](tb, rowHeight), before)
		}
		clickTo("#on-hl1", "?v=cut.on&e=w1.ct1.hl1")
		clickTo("#go-back", "?v=cut.on&e=w1.ct1.hl1&k=2")
		clickTo("#on-rd2-d", "?v=cut.on&e=w1.ct1.rd2-d&b=2.hl1")
		tb.wait(".timeline .fork")
		want(t, "the timeline's last step", tb.attr("#slider", "max"), "3")
		tb.click("#open-branches")
		clickTo("#branch-0", "?v=cut.on&e=w1.ct1.hl1&b=2.rd2-d")
	})
}
