package commentary_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
)

func TestPatchedRunPlaysOnlyToItsFailure(t *testing.T) {
	stopsEarly := false
	for _, s := range reports() {
		for _, preset := range s.Presets {
			at := parse(t, s.ID+"?a=999&p="+preset.Name)
			at.Setup, _ = compare.WithRole(at.Setup, engine.SetupUnpatched)
			n := tell(analysis.ReplayOnly(), at)
			_, last, ok := n.PatchedSteps()
			if !ok {
				continue
			}
			patched := n.Result.WithRole(engine.SetupPatched).Extended
			if failure := patched.Landmarks.Failure; failure >= 0 && last != failure {
				t.Errorf("%s plays to step %d, but fails at %d", at, last, failure)
			}
			stopsEarly = stopsEarly || last < patched.Trace.Len()
		}
	}
	if !stopsEarly {
		t.Error("no patched run stops before its end")
	}
}
