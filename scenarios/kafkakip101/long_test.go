//go:build long

package kafkakip101_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/kafkakip101"
)

// TestLargeMatrix compares verdicts.txt with new searches. -update writes it.
func TestLargeMatrix(t *testing.T) { enginetest.Verdicts(t, kafkakip101.Scenario()) }

// TestLargeReportSetup compares verdicts-report.txt with new searches. -update writes it.
func TestLargeReportSetup(t *testing.T) { enginetest.ReportVerdicts(t, kafkakip101.Scenario()) }

// TestLargeMutants compares testdata/mutants.txt with the model. -update writes it.
func TestLargeMutants(t *testing.T) { enginetest.Mutants(t, kafkakip101.Scenario()) }
