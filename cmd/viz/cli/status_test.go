//go:build long

package cli

import (
	"strings"
	"testing"
)

const (
	sampleDir = "../../../engine/recorded/testdata"
	sampleLog = "../../../e2e/compat/testdata/c3489ca/inputs/run.ndjson"
)

func TestStatusCoversStepsAheadButExitCodeDoesNot(t *testing.T) {
	out := mustRun(t, exitOK, "step", "/s/hdds-17458?k=3&p=report")
	if !strings.Contains(out, "\nstatus: violated at step 15: ") {
		t.Errorf("the output names no violation ahead:\n%s", out)
	}
}

// TestExportedComparisonLinksToItsState relies on mustRun, which fails on a warning about the digest.
func TestExportedComparisonLinksToItsState(t *testing.T) {
	out := mustRun(t, exitOK, "export", "/s/hdds-17458?k=15&w=patched&p=report")
	_, rest, _ := strings.Cut(out, "link: ")
	link, _, _ := strings.Cut(rest, "\n")
	mustRun(t, exitViolated, "step", link)
}

func TestCheckGivesNoVerdictOnLog(t *testing.T) {
	wantParts(t, "check of a log", mustRun(t, exitOK, "check", sampleLog), "\nstatus: unchecked")
}
