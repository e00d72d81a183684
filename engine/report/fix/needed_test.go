package fix_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/report/checktable"
	"interleave/scenarios/hdds17458"
)

// TestNoNodeIsNeededWithoutAFailure searches only the fully patched row. That does not show that any node needs the patch.
func TestNoNodeIsNeededWithoutAFailure(t *testing.T) {
	table := checktable.New(hdds17458.Scenario())
	found := func(u engine.Setup) (explore.Result, bool) {
		return explore.Result{}, u.Is("om1", "wait") && u.Is("om2", "wait")
	}
	if !table.Judge(table.Patched(), found).Passes() {
		t.Fatal("the patched row does not pass")
	}
	if nodes, ok := table.Needed(found); ok {
		t.Errorf("%q are said to need the patch, want no answer", nodes)
	}
}
