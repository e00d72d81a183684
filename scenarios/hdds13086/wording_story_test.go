package hdds13086_test

import (
	"testing"

	"interleave/scenarios/hdds13086"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds13086.Scenario()
	storytest.CheckClause(t, s, "different work", "report", "limit")
	storytest.CheckClause(t, s, "does not list d4", "limit", "gives-up")
	storytest.CheckClause(t, s, "given up", "gives-up", "limit")
}
