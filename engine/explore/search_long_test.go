//go:build long

package explore_test

import (
	"testing"

	"interleave/engine"
	"interleave/scenarios/hdds16092"
	"interleave/scenarios/hdds16810"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/hdds17579"
)

// TestLargeAgainstBruteForce does so for more reports, and for setups with more states.
func TestLargeAgainstBruteForce(t *testing.T) {
	more := map[string]func() *engine.Scenario{
		"hdds-16092": hdds16092.Scenario,
		"hdds-16810": hdds16810.Scenario,
		"hdds-17458": hdds17458.Scenario,
		"hdds-17579": hdds17579.Scenario,
	}
	againstBruteForce(t, more, []string{
		"hdds-16092 shipped-delete",
		"hdds-17579 shipped-bound",
		"hdds-17458 shipped-deleted",
		"hdds-16810 shipped",
		"hdds-17579 term-check-restart",
	})
}
