package narrative_test

import (
	"testing"

	"interleave/engine/analysis"
	"interleave/engine/internal/narrative"
)

func TestDeprecatedAnswersStay(t *testing.T) {
	for _, c := range []struct {
		name, link                          string
		isOwn, followsPreset, hasMissedGoal bool
	}{
		{name: "a preset", link: "hdds-17458?p=report", followsPreset: true},
		{name: "the events of a preset", link: "hdds-13086?e=rq1.dp1.rq1.dp1.p1.f3", isOwn: true, followsPreset: true},
		{name: "a run that can fail", link: "hdds-17458?e=a1", isOwn: true},
		{name: "a run that cannot fail", link: "hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.a2", isOwn: true, hasMissedGoal: true},
		{name: "that run, to be judged whole", link: "hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.a2&x=ending", followsPreset: true},
	} {
		n := narrative.Narrative{Account: analysis.NewPageAccount(nil, parse(t, c.link))}.Judged(false)
		if n.IsOwn != c.isOwn || n.FollowsPreset() != c.followsPreset || n.HasMissedGoal() != c.hasMissedGoal {
			t.Errorf("%s is own: %v, follows a preset: %v, has missed the goal: %v; want %v, %v, %v",
				c.name, n.IsOwn, n.FollowsPreset(), n.HasMissedGoal(), c.isOwn, c.followsPreset, c.hasMissedGoal)
		}
	}
}
