//go:build long

package cli

import (
	"strings"
	"testing"

	"interleave/engine/teach/walkthrough"
)

// TestMessagesAndWalkthroughs checks that step prints messages and that list prints walkthroughs.
func TestMessagesAndWalkthroughs(t *testing.T) {
	out := runViz("step", "hdds-16804", "-p", "report").stdout
	wantParts(t, "step", out, "SCM to d1: reconcile c1 (term 1)")
	out = runViz("step", "--json", "hdds-16804", "-p", "report").stdout
	if want := `"messages":[{"from":"scm","to":"d1","text":"reconcile c1 (term 1)"`; !strings.Contains(out, want) {
		t.Errorf("step --json: want %s in\n%.600s", want, out)
	}
	walkthroughs := 0
	for _, s := range testScenarios() {
		if walkthrough.Has(s) {
			walkthroughs++
		}
	}
	out = mustRun(t, exitOK, "list")
	if got := strings.Count(out, "  walkthrough: "); got != walkthroughs {
		t.Errorf("list names %d walkthroughs, want %d:\n%s", got, walkthroughs, out)
	}
	wantParts(t, "list", out, " questions  /s/hdds-17458/walk/is-back")
	out = mustRun(t, exitOK, "list", "--json", "hdds-17458")
	wantParts(t, "list --json", out, `"walkthrough":{"link":"/s/hdds-17458/walk/is-back","title":"`)
}
