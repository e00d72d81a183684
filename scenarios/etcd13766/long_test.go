//go:build long

package etcd13766_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/etcd13766"
)

// TestLargeMatrix compares verdicts.txt with new searches. -update writes it.
func TestLargeMatrix(t *testing.T) { enginetest.Verdicts(t, etcd13766.Scenario()) }

// TestLargeReportSetup compares verdicts-report.txt with new searches. -update writes it.
func TestLargeReportSetup(t *testing.T) { enginetest.ReportVerdicts(t, etcd13766.Scenario()) }

// TestLargeMutants compares testdata/mutants.txt with the model. -update writes it.
func TestLargeMutants(t *testing.T) { enginetest.Mutants(t, etcd13766.Scenario()) }
