//go:build long

package cli

import (
	"strings"
	"testing"
)

// TestLargeStepTextSearched checks that a step searches its setup for the properties that no
// single run decides.
func TestLargeStepTextSearched(t *testing.T) {
	for _, c := range []struct {
		run, want string
	}{
		{"hdds-17458 --setup shipped a1", "✓ progress         holds        always happens in the end (all 5,476 states were checked), by an earlier search"},
		{"hdds-17458 --setup wait-paused a1", "? progress         unknown      om1 has not answered DeleteBucket; it does not happen in every run: viz check shows one"},
	} {
		wantLines(t, mustRun(t, exitOK, append([]string{"step"}, strings.Fields(c.run)...)...), c.want)
	}
}
