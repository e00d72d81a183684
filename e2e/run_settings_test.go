//go:build browser

package e2e_test

import "testing"

// Apply leads to a run with the bug, and the browser's Back returns to the earlier run.
func TestApplyAndBack(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		earlier := common(t) + "/s/hdds-17579?p=lesson"
		tb := newTab(t, s)
		tb.open(earlier)
		settled(tb, s)
		tb.menu("setup")
		eval[string](tb, `document.getElementById("set-reads").value = "leader-only"`)
		tb.click("#apply")
		says(t, tb, ".passing", "changed from step 13 on")
		says(t, tb, "#ending-first", "stale leader-only read")
		tb.back()
		tb.awaitsAddress(earlier)
		settled(tb, s)
		says(t, tb, "#run-name", "A short run")
		want(t, "whether the earlier run has a notice", tb.exists(".passing"), false)
	})
}
