package explore_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/hdds13086"
	"interleave/scenarios/hdds17458"
)

// reports has the reports that the quick tests use.
var reports = map[string]func() *engine.Scenario{
	"hdds-13086": hdds13086.Scenario,
	"hdds-17458": hdds17458.Scenario,
}

// TestAgainstBruteForce searches setups of some reports, with one thread and with two: the
// states, their order, every verdict and every length are those of the brute force, and the
// schedules hold good. TestDrawnModels has more cases, and this one has real states.
func TestAgainstBruteForce(t *testing.T) {
	againstBruteForce(t, reports, []string{"hdds-13086 shipped", "hdds-17458 shipped-live"})
}

func againstBruteForce(t *testing.T, reports map[string]func() *engine.Scenario, setups []string) {
	for _, name := range setups {
		id, setup, _ := strings.Cut(name, " ")
		u, ok := reports[id]().Named(setup)
		if !ok {
			t.Fatalf("there is no setup %s", name)
		}
		compareAll(t, name, u.Machine())
	}
}
