//go:build long

package hdds13086_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds13086"
)

// TestLargeMatrix compares verdicts.txt with new searches. -update writes it.
func TestLargeMatrix(t *testing.T) { enginetest.Verdicts(t, hdds13086.Scenario()) }

// TestLargeMutants compares testdata/mutants.txt with the model. -update writes it.
func TestLargeMutants(t *testing.T) { enginetest.Mutants(t, hdds13086.Scenario()) }
