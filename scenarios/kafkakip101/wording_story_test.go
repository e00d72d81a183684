package kafkakip101_test

import (
	"testing"

	"interleave/scenarios/internal/storytest"
	"interleave/scenarios/kafkakip101"
)

func TestStoryClauses(t *testing.T) {
	s := kafkakip101.Scenario()
	storytest.CheckClause(t, s, "unaware", "report", "control")
	storytest.CheckClause(t, s, "keeps its log", "patched", "report")
	storytest.CheckClause(t, s, "and b3 truncates", "no-restart", "limit")
	storytest.CheckClause(t, s, "what follows", "limit-fallback", "report")
	storytest.CheckClause(t, s, "that mark late", "report", "limit-fallback")
	storytest.CheckClause(t, s, "as before if it cannot say", "limit-fallback", "report")
}
