package hdds16092_test

import (
	"testing"

	"interleave/scenarios/hdds16092"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds16092.Scenario()
	storytest.CheckClause(t, s, "is still", "report", "control")
	storytest.CheckClause(t, s, "lowers", "report", "control")
	storytest.CheckClause(t, s, "though", "report", "control")
	storytest.CheckClause(t, s, "without a lock", "compare", "report")
	storytest.CheckClause(t, s, "old code", "limit", "report")
}
