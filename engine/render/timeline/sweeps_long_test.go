//go:build long

package timeline

import "testing"

// These take the cases that the quick test of the same name leaves out.

func TestLargeHistoriesSayWhatIsRendered(t *testing.T) {
	testHistoriesSayWhatIsRendered(t, reports()[1:])
}

func TestLargeHistoriesAgreeWithCells(t *testing.T) { eachRandomRun(t, 25, checkHistories) }

func TestLargeAxisKeepsOrderAndHoldsStill(t *testing.T) { testAxisKeepsOrderAndHoldsStill(t, 25) }

func TestLargeTextsKeepApartAndInside(t *testing.T) { testTextsKeepApartAndInside(t, 25) }

func TestLargeWindowsAgreeWithCells(t *testing.T) { testWindowsAgreeWithCells(t, 25) }
