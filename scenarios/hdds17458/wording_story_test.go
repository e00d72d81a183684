package hdds17458_test

import (
	"testing"

	"interleave/scenarios/hdds17458"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds17458.Scenario()
	storytest.CheckClause(t, s, "last snapshot", "report", "control-two")
	storytest.CheckClause(t, s, "mistakes", "report", "half-step")
	storytest.CheckClause(t, s, "as live", "report", "half-step")
	storytest.CheckClause(t, s, "unpurged", "control", "report")
	storytest.CheckClause(t, s, "vanishes", "reverse", "report")
}
