//go:build long

package integration

import (
	"strings"
	"testing"
)

// TestVerdictLabels checks what the check page and the report page say about each patch.
func TestVerdictLabels(t *testing.T) {
	const (
		patched16832 = "/s/hdds-16832/check?v=a.add-always.b.add-always.c.add-always"
		termInKey    = "/s/hdds-16804/check?v=d1.term-in-key"
	)
	for _, c := range []struct{ name, target, want string }{
		{"a rule that cannot fail does not apply", patched16832, "–does not apply"},
		{"a rule that fails in both rows has its cause", patched16832 + ".crash.on", "because of another bug. If the leader changes while om3"},
		{"the search has its scope", patched16832, "All 480,260 states were checked. Scope: no crash"},
		{
			"the version that was asked for has a column",
			"/s/hdds-16832/check?v=a.null-check.b.null-check.c.null-check",
			"fails: Null check, an OM that cannot install a checkpoint",
		},
		{"a rejected fix is not green", termInKey, "No order fails in these settings. But with two threads, the same work can run twice."},
		{"a rejected fix names where it fails", termInKey, "Threads: two: “No two equal tasks run at once” is violated"},
		{"a rejected fix is compared where it fails", termInKey, "new: Term in task equality, two tasks for the same work running at once"},
		{"Check names another bug", patched16832, "Another bug, and not in the ticket"},
		{"severity", "/s/hdds-16804/about", "How bad is it?No data is harmed"},
		{"releases", "/s/hdds-17579/about", "Which releases?1.4.1, 2.0.0"},
	} {
		if page := strings.ReplaceAll(text(read(t, c.target)), "&#39;", "'"); !strings.Contains(page, c.want) {
			t.Errorf("%s: %s does not say %q:\n%.1500s", c.name, c.target, c.want, page)
		}
	}
}

// TestComparedRunWaitsInItsTail checks that a wait is no violation beside another run either.
func TestComparedRunWaitsInItsTail(t *testing.T) {
	page := text(body(t, get(reading(), "/s/hdds-17458?a=16&w=shipped-paused&p=limit-paused")))
	if !strings.Contains(page, "Patched: none of 7 properties violated") {
		t.Errorf("the page counts the wait as a violation: %s", page)
	}
}
