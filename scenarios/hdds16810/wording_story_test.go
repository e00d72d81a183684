package hdds16810_test

import (
	"testing"

	"interleave/scenarios/hdds16810"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds16810.Scenario()
	storytest.CheckClause(t, s, "does not list chunk 2", "report", "patched-complete")
	storytest.CheckClause(t, s, "d3 saw a gap", "control", "patched")
	storytest.CheckClause(t, s, "claims only 0", "patched", "report")
	storytest.CheckClause(t, s, "Chunk 2 stays missing", "patched", "converges")
	storytest.CheckClause(t, s, "partly repaired", "report", "missing")
	storytest.CheckClause(t, s, "that pull left out", "release", "report")
	storytest.CheckClause(t, s, "was capped", "limit-order", "limit-failed-once")
}
