//go:build long

package patch_test

import "testing"

func TestWithheldResultsImproveNothingInAnyReport(t *testing.T) {
	for _, s := range unverified() {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			testWithheldResults(t, s)
		})
	}
}
