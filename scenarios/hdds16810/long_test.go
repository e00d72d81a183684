//go:build long

package hdds16810_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds16810"
)

// TestLargeMatrix compares verdicts.txt with new searches. -update writes it.
func TestLargeMatrix(t *testing.T) { enginetest.Verdicts(t, hdds16810.Scenario()) }

// TestLargeReportSetup compares verdicts-report.txt with new searches. -update writes it.
func TestLargeReportSetup(t *testing.T) { enginetest.ReportVerdicts(t, hdds16810.Scenario()) }

// TestLargeMutants compares testdata/mutants.txt with the model. -update writes it.
func TestLargeMutants(t *testing.T) { enginetest.Mutants(t, hdds16810.Scenario()) }

func TestLargeAgainstReference(t *testing.T) { testAgainstReference(t, false) }
