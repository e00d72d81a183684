package hdds16804_test

import (
	"testing"

	"interleave/scenarios/hdds16804"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds16804.Scenario()
	storytest.CheckClause(t, s, "only thread", "lesson", "report")
	storytest.CheckClause(t, s, "last free thread", "report", "lesson")
	storytest.CheckClause(t, s, "has expired", "limit", "lesson")
	storytest.CheckClause(t, s, "Neither command", "lesson", "patched")
	storytest.CheckClause(t, s, "after a timeout", "report-ec", "report")
	storytest.CheckClause(t, s, "deadline", "resent", "lesson")
	storytest.CheckClause(t, s, "is reconciled", "patched", "report")
	storytest.CheckClause(t, s, "different peers", "before-13086", "term-in-key")
	storytest.CheckClause(t, s, "not queue it: its term is not newer", "limit", "patched")
	storytest.CheckClause(t, s, "an equal task is running", "patched-running", "patched")
	storytest.CheckClause(t, s, "leave task equality", "term-in-key", "lesson")
	storytest.CheckClause(t, s, "a second task", "term-in-key", "other-target")
	storytest.CheckClause(t, s, "to replicate c1 to d3", "other-target", "resent")
	storytest.CheckClause(t, s, "to reconstruct", "report-ec", "report")
}
