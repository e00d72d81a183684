//go:build long

package narrative_test

import "testing"

func TestLargeEqualResultsHaveEqualWords(t *testing.T) {
	for _, s := range reports() {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			testEqualResults(t, s, 12)
		})
	}
}
