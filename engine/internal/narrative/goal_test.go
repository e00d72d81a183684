package narrative_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/internal/narrative"
)

func TestStoryOmitsAGoalOutOfReach(t *testing.T) {
	for kind, want := range map[analysis.ConclusionKind]bool{analysis.SearchPending: true, analysis.CanFail: true, analysis.CannotFail: false} {
		n := tell(nil, parse(t, "hdds-17458?e=a1"))
		n.Guide.Boxes[0].Conclusion.Kind = kind
		if got := narrative.OpenGoal(n); (got != "") != want {
			t.Errorf("conclusion %d: the goal is %q", kind, got)
		}
	}
}

func TestOnlyTheReportedFailureReproducesTheTicket(t *testing.T) {
	for link, want := range map[string]bool{"hdds-17458?p=report": true, "hdds-16832?p=limit-waiting&a=99": false} {
		at := parse(t, link)
		at.Setup, _ = compare.WithRole(at.Setup, engine.SetupShipped)
		at.Preset = ""
		n := tell(nil, at)
		if got := narrative.Reproduction(n); n.FailureStep() < 0 || (got != "") != want {
			t.Errorf("%s, built by hand, fails at step %d and says %q", link, n.FailureStep(), got)
		}
	}
}
