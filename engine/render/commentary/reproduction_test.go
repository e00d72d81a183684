package commentary_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/render/commentary"
)

func TestOnlyTheReportedFailureReproducesTheTicket(t *testing.T) {
	for link, want := range map[string]bool{"hdds-17458?p=report": true, "hdds-16832?p=limit-waiting&a=99": false} {
		at := parse(t, link)
		at.Setup, _ = compare.WithRole(at.Setup, engine.SetupUnpatched)
		at.Preset = ""
		n := tell(nil, at)
		if got := commentary.Reproduction(n); n.FailureStep() < 0 || (got != "") != want {
			t.Errorf("%s, built by hand, fails at step %d and says %q; want a failure, and a text: %v", link, n.FailureStep(), got, want)
		}
	}
}
