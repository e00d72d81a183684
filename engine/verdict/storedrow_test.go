package verdict

import (
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/scenarios/hdds13086"
)

// No report has another fix whose row fails only in runs that the patch fails too. A failing patch stands in for one.
func TestRowThatFailsLikeThePatch(t *testing.T) {
	unstored := hdds13086.Scenario()
	unstored.Verdicts = ""
	unstored.ReportVerdicts = ""
	for name, s := range map[string]*engine.Scenario{"stored": hdds13086.Scenario(), "searched": unstored} {
		setup, events, err := s.Preset(engine.ReportPresetName)
		if err != nil {
			t.Fatal(err)
		}
		run := analysis.Analyze(nil, address.Of(s, setup, events)).WithRole(engine.SetupPatched)
		if got := storedTableOf(s).objectionTo(run); got.Kind != FailsOnCheck {
			t.Errorf("%s, the row has the objection %d, want FailsOnCheck", name, got.Kind)
		}
	}
}
