//go:build long

package hdds16804_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds16804"
)

// TestLargeMatrix compares verdicts.txt with new searches. -update writes it.
func TestLargeMatrix(t *testing.T) { enginetest.Verdicts(t, hdds16804.Scenario()) }

// TestLargeReportSetup does the same for verdicts-report.txt.
func TestLargeReportSetup(t *testing.T) { enginetest.ReportVerdicts(t, hdds16804.Scenario()) }

// TestLargeMutants compares testdata/mutants.txt with the model. -update writes it.
func TestLargeMutants(t *testing.T) { enginetest.Mutants(t, hdds16804.Scenario()) }

func TestLargeAgainstReference(t *testing.T) { testAgainstReference(t, false) }
