package hdds16832_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds16832"
)

func TestLint(t *testing.T) { enginetest.Lint(t, hdds16832.Scenario()) }

func TestStories(t *testing.T) { enginetest.Stories(t, hdds16832.Scenario(), "stories") }

func TestWalkthrough(t *testing.T) { enginetest.Walkthrough(t, hdds16832.Scenario()) }

// TestLargeMatrix compares verdicts.txt with new searches. -update writes it.
func TestLargeMatrix(t *testing.T) { enginetest.Verdicts(t, hdds16832.Scenario()) }

// TestLargeReportSetup does the same for verdicts-report.txt.
func TestLargeReportSetup(t *testing.T) { enginetest.ReportVerdicts(t, hdds16832.Scenario()) }

// TestLargeMutants compares testdata/mutants.txt with the model. -update writes it.
func TestLargeMutants(t *testing.T) { enginetest.Mutants(t, hdds16832.Scenario()) }
