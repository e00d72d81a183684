package stepview_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/web/internal/page"
)

// TestLinkToEndOfPatchedRun: the link behind what a run with the patch comes to shows the same state as the
// run itself, and has ahead what makes the sentence true.
func TestLinkToEndOfPatchedRun(t *testing.T) {
	for id, end := range map[string]string{"hdds-17458": "om2/answer/4 OK", "hdds-16832": "a/install SNAPSHOT_INSTALLED", "hdds-16804": "d1/task/reconcile/c11 done"} {
		step := map[string]string{"hdds-17458": "15", "hdds-16832": "52", "hdds-16804": "67"}[id]
		u, a := runAt(t, "/s/"+id+"?k="+step+"&p=report")
		patch := u.Page("", page.ShortForm{}).Verdict.Patch
		key, value, _ := strings.Cut(end, " ")
		_, there := runAt(t, patch.End.Href)
		trace := engine.Replay(there.Setup.Machine(), there.Schedule)
		now, _ := trace.View(there.Step).Cell(key)
		last, _ := trace.View(trace.Len()).Cell(key)
		if !strings.Contains(patch.Says, "In the end it is "+last.Said()+".") {
			t.Errorf("%s: %s", id, patch.Says)
		}
		if there.Step != a.Step || last.Value != value || now.Value == value {
			t.Errorf("%s leads to step %d, where %s is %s; at the end it is %s, want %s", patch.End.Href, there.Step, key, now.Value, last.Value, value)
		}
	}
}
