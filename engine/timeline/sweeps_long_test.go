//go:build long

package timeline

import "testing"

// These take the cases that the quick test of the same name leaves out.

func TestLargeHistoriesSayWhatIsRendered(t *testing.T) {
	testHistoriesSayWhatIsRendered(t, reports()[1:])
}
