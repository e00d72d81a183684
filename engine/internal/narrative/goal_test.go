package narrative_test

import (
	"testing"

	"interleave/engine/analysis"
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
