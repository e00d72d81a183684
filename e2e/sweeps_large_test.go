//go:build browser && sweeps

package e2e_test

import "testing"

// These take the cases that the quick test of the same name leaves out. They are the part sweeps of ./check.

func TestLargeArrowsCrossNothing(t *testing.T) { testArrowsCrossNothing(t, otherCases) }

func TestLargeChaptersFit(t *testing.T) { testChaptersFit(t, otherCases) }

func TestLargeCompareReports(t *testing.T) { testCompareReports(t, otherCases) }

func TestLargeEachFailureOffersReplay(t *testing.T) { testEachFailureOffersReplay(t, otherCases) }

func TestLargeEndingsAndPlay(t *testing.T) { testEndingsAndPlay(t, otherCases) }

func TestLargeEveryPresetFits(t *testing.T) { testEveryPresetFits(t, otherCases) }

func TestLargeEveryScenarioFits(t *testing.T) { testEveryScenarioFits(t, otherCases) }

func TestLargeLabelsFitTheirButtons(t *testing.T) { testLabelsFitTheirButtons(t, otherCases) }

func TestLargeNothingJumps(t *testing.T) { testNothingJumps(t, otherCases) }

func TestLargePresentedDiagramsAreLegible(t *testing.T) {
	testPresentedDiagramsAreLegible(t, otherCases)
}

func TestLargeRandomInputsAtAnySpeed(t *testing.T) { testRandomInputsAtAnySpeed(t, otherCases) }

func TestLargeRandomStatesFit(t *testing.T) { testRandomStatesFit(t, otherCases) }

func TestLargeReadings(t *testing.T) { testReadings(t, otherCases) }

func TestLargeDiagramFits(t *testing.T) { testDiagramFits(t, otherCases) }

func TestLargeVoteOnEachReport(t *testing.T) { testVoteOnEachReport(t, otherCases) }
