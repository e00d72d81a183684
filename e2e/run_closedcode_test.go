//go:build browser

package e2e_test

import (
	"strings"
	"testing"
)

// After a reader's event, the closed tab Code has searched nothing. It gets its results when it is opened or printed.
func TestCodeCatchesUpWithItsSearches(t *testing.T) {
	t.Parallel()
	base := startViz(t) // the common server may have these results already
	tb := newTab(t, scriptOn)
	for _, c := range []struct {
		name, event string
		show        func()
	}{
		{"opened", "#on-hb1", func() { tb.unfold("code") }},
		{"printed", "#on-s1-2-r", func() { eval[bool](tb, `dispatchEvent(new Event("beforeprint"))`) }},
	} {
		openLive(tb, base+"/s/hdds-16804?v=sends.3&e=s1-2-r.dp1.p1.s1-1-r.dp1.fo2")
		eval[bool](tb, "(document.querySelector("+quote(c.event)+").click(), true)")
		tb.wait(`#view[data-step="7"]:not([data-pending]) #code-panel[data-stale]`)
		c.show()
		versions := eval[string](tb, `document.getElementById("other-versions").textContent`)
		if c.name == "opened" {
			tb.wait("#view:not([data-pending]) #code-panel:not([data-stale])")
			versions = tb.text("#other-versions")
		}
		want(t, "whether Code is stale when "+c.name, tb.exists("#code-panel[data-stale]"), false)
		want(t, "whether Code still searches when "+c.name, strings.Contains(versions, "Looking ahead"), false)
	}
}
