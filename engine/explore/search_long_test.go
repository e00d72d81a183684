//go:build long

package explore_test

import "testing"

// TestLargeAgainstBruteForce does so for setups with more states.
func TestLargeAgainstBruteForce(t *testing.T) {
	againstBruteForce(t, []string{"hdds-17458 shipped-deleted", "hdds-16810 shipped", "hdds-17579 term-check-restart"})
}
