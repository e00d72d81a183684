package hdds16832_test

import (
	"testing"

	"interleave/scenarios/hdds16832"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds16832.Scenario()
	storytest.CheckClause(t, s, "without om2", "report", "control-peers")
	storytest.CheckClause(t, s, "no address", "report", "limit-waiting")
	storytest.CheckClause(t, s, "only exposes", "report", "minimal")
}
