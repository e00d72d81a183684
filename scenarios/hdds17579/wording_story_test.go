package hdds17579_test

import (
	"testing"

	"interleave/scenarios/hdds17579"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds17579.Scenario()
	storytest.CheckClause(t, s, "behind the lock", "report", "minimal")
	storytest.CheckClause(t, s, "to bucket", "report", "minimal")
	storytest.CheckClause(t, s, "still queued", "minimal", "minimal-no-backlog")
	storytest.CheckClause(t, s, "holds the read", "linearizable", "report")
}
