//go:build long && proofs

package hdds16832

import (
	"testing"

	"interleave/engine"
	"interleave/scenarios/internal/abstractiontest"
)

// TestLargeAbstraction has a build tag of its own, because each of its searches takes 1.5 GB.
func TestLargeAbstraction(t *testing.T) {
	abstract := func(u engine.Setup) engine.Machine { return engine.Compile(newModel(u).abstractModel()) }
	abstractiontest.Verdicts(t, Scenario(), abstract, allPatched, om1Patched)
}
