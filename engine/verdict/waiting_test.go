package verdict_test

import (
	"testing"

	"interleave/engine/analysis"
	"interleave/engine/verdict"
)

// A box that can rule failures out only with a caveat speaks of this run. So it names the run's wait, as Compare does.
func TestHaltedRunHasOneLabel(t *testing.T) {
	const electedLeader = "before.1.after.0&e=w1.r1-2.r1-3.c1.h1.a1.el2.r2-1.r2-3.c2.h2"
	reports := withCurrentResults()
	for name, link := range map[string]string{
		"the last leader crashes":        "hdds-17579?v=crash.on." + electedLeader + ".cx2",
		"and the client tries again":     "hdds-17579?v=crash.on." + electedLeader + ".cx2.rd1-d.rd1-d",
		"the last leader is partitioned": "hdds-17579?v=cut.on." + electedLeader + ".ct2",
	} {
		run := analysis.Analyze(nil, parse(t, reports, link))
		endings := verdict.OfEnding(run).Boxes
		for i, box := range verdict.Of(run).Boxes {
			if endings[i].Kind != verdict.Waiting {
				t.Fatalf("%s: ending %d is %q, want a run that waits", name, i, endings[i].Kind)
			}
			if box.Kind != verdict.MayFail && box.Label != endings[i].Label {
				t.Errorf("%s: box %d says %q, want %q like the ending", name, i, box.Label, endings[i].Label)
			}
		}
	}
}
