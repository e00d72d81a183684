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
	storytest.CheckClause(t, s, "delete marker stays", "report", "control")
	storytest.CheckClause(t, s, "as live", "report", "half-step")
	storytest.CheckClause(t, s, "unpurged", "control", "report")
	storytest.CheckClause(t, s, "vanishes", "reverse", "report")
	storytest.CheckClause(t, s, "om2 refuses CreateBucket", "create-bucket", "report")
	storytest.CheckClause(t, s, "om1 creates the bucket again", "create-bucket", "no-split")
	storytest.CheckClause(t, s, "om2 refuses DeleteVolume", "delete-volume", "report")
	storytest.CheckClause(t, s, "om1 deletes the empty volume", "delete-volume", "report")
	storytest.CheckClause(t, s, "later writes wait", "limit", "patched")
	storytest.CheckClause(t, s, "holds up the flush", "limit", "patched")
	storytest.CheckClause(t, s, "can enter the log", "guard", "report")
	storytest.CheckClause(t, s, "lookup in the cache", "no-split", "naive")
}
