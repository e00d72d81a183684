//go:build long && sweeps

package cli

import (
	"testing"

	"interleave/e2e/sweep"
)

// These take the cases that the long test of the same name leaves out. They belong to the part sweeps of ./check.

func TestRestOfOutputsAgreeOnPresets(t *testing.T) { testOutputsAgreeOnPresets(t, sweep.Rest) }

func TestRestOfOutputsAgreeOnRandomRuns(t *testing.T) { testOutputsAgreeOnRandomRuns(t, sweep.Rest) }

func TestRestOfMenuAgreesWithBoxes(t *testing.T) { testMenuAgreesWithBoxes(t, sweep.Rest) }
