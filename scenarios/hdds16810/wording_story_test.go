package hdds16810_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/scenarios/hdds16810"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds16810.Scenario()
	storytest.CheckClause(t, s, "does not list chunk 2", "report", "patched-complete")
	storytest.CheckClause(t, s, "d3 sees a gap", "control", "patched")
	storytest.CheckClause(t, s, "claims only 0", "patched", "report")
	storytest.CheckClause(t, s, "Chunk 2 stays missing", "patched", "converges")
	storytest.CheckClause(t, s, "partly repaired", "report", "missing")
	storytest.CheckClause(t, s, "that pull left out", "release", "report")
	storytest.CheckClause(t, s, "d3 pulled block 1 from d2, which had reported only BCSID 0", "limit-order", "limit-failed-once")
	storytest.CheckClause(t, s, "d2 failed to get a chunk, and so skipped that raise for block 1", "limit", "limit-order")
	storytest.CheckClause(t, s, "d2 sends no container BCSID", "mixed", "report")
	storytest.CheckClause(t, s, "covers chunk 2 too", "missing", "report")
	storytest.CheckClause(t, s, "holds d3 back", "limit-order", "limit-failed-once")
	storytest.CheckClause(t, s, "does not list chunk 1 yet", "control-early", "report")
	storytest.CheckClause(t, s, "d1 sends none", "never", "patched")
	storytest.CheckClause(t, s, "adopts its container BCSID", "limit-adopt", "limit")
	storytest.CheckClause(t, s, "d4 raises its container BCSID to 4, without chunk 2", "over-claim", "report")
}

// In this run d2 raises its BCSID to 2 after it has answered d3, and before d3 pulls from it.
func TestCauseHasTheBCSIDOfTheAnswer(t *testing.T) {
	const query = "v=d1.cap.d2.cap.d3.cap.d1-start.4.d2-start.b1-only&e=st2-1-3.f2-1.rp2-1-0.st3-2-1.f3-2.ra2.wt2.rp3-2-1.wt3"
	at, err := address.Parse([]*engine.Scenario{hdds16810.Scenario()}, "/s/hdds-16810", query)
	if err != nil {
		t.Fatal(err)
	}
	result := analysis.Analyze(analysis.ReplayOnly(), at)
	if why := result.Summarize(result.Extended.Trace.Len()).Why; !strings.Contains(why, "had reported only BCSID 0") {
		t.Errorf("the cause is %q, want it to contain \"had reported only BCSID 0\"", why)
	}
}
