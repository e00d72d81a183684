package patch_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/hdds16810"
	"interleave/scenarios/testdata/clustertest"
)

func TestOnlyARecordingIsRealEvidence(t *testing.T) {
	const comparison = "Compared.\nRecording: run a=1\tOzone 2.2.0\tpatched\ts1\t1\nReplayed on Ozone 2.2.0, patched: limit.\n"
	for line, want := range map[string]string{
		"recorded run a=1": "model and real Ozone 2.2.0",
		"recorded run a=1; short it waits. Others do too (model only)": "model, and in part real Ozone 2.2.0",
		"recorded other a=1":            "model only",
		"preset limit":                  "model only",
		"evidence read from the source": "read from the source",
	} {
		s := clustertest.Purge("leaves: it; "+line, func(s *engine.Scenario) { s.Compared = comparison })
		if got := patch.Of(s).Judge(nothing).Findings[0].Evidence(); got != want {
			t.Errorf("%q has the evidence %q, want %q", line, got, want)
		}
	}
}

// Notes and further cases are no findings.
func TestFindingsBeginWithTheRegressions(t *testing.T) {
	const text = `finds: another bug; kind other; preset gone
leaves: a case; kind limit; preset limit-tree-race
leaves: a further case; kind limit; short -; search cap-b-two
finds: a remark; kind note; preset over-claim
worsens: a wait; kind cost; preset patched; step 1; cell d2/task/peers
worsens: a low BCSID; kind limit; preset limit-order; search cap-race grain=round
finds: a gap; kind gap; preset missing
worsens: a stuck container; kind limit; preset limit; search cap-stuck grain=round
leaves: an unpatched peer; kind note; preset mixed
finds: another order of reading; kind note; search cap-race-late-early`
	var got []string
	for _, f := range compare(withAnswer(hdds16810.Scenario(), text)).Findings {
		got = append(got, f.Label+": "+f.Says)
	}
	want := []string{
		"Added by the patch, as the ticket says: a stuck container",
		"Made worse by the patch, as the ticket says: a low BCSID",
		"Left by the patch, as the ticket says: a case",
		"Left by the patch, and not in the ticket: a gap",
		"A cost of the patch, as the ticket says: a wait",
		"Another bug, and not in the ticket: another bug",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the findings (- want, + got):\n%s", diff)
	}
}
