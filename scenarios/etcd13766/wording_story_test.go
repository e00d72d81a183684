package etcd13766_test

import (
	"testing"

	"interleave/scenarios/etcd13766"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := etcd13766.Scenario()
	storytest.CheckClause(t, s, "raises its index to 2", "report", "patched")
	storytest.CheckClause(t, s, "without entry 2", "report", "control")
	storytest.CheckClause(t, s, "only index 0", "limit", "defrag-fixed")
	storytest.CheckClause(t, s, "a defragmentation", "limit", "index-last")
	storytest.CheckClause(t, s, "not cover a defragmentation", "limit", "report")
}
