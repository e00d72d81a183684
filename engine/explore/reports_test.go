package explore_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios"
)

// TestAgainstBruteForce searches setups of some reports, with one thread and with two: the
// states, their order, every verdict and every length are those of the brute force, and the
// schedules hold good. TestDrawnModels has more cases, and this one has real states.
func TestAgainstBruteForce(t *testing.T) {
	setups := []string{"hdds-13086 shipped", "hdds-17458 shipped-live", "hdds-16092 shipped-delete", "hdds-17579 shipped-bound"}
	if testing.Short() {
		setups = setups[:2]
	}
	againstBruteForce(t, setups)
}

func againstBruteForce(t *testing.T, setups []string) {
	for _, name := range setups {
		id, setup, _ := strings.Cut(name, " ")
		u, ok := engine.Find(scenarios.All(), id).Named(setup)
		if !ok {
			t.Fatalf("there is no setup %s", name)
		}
		explore.CompareAll(t, name, u.Machine())
	}
}
