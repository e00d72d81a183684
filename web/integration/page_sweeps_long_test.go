//go:build long

package integration

import (
	"testing"

	"interleave/e2e/sweep"
)

// These take the cases that the test of the same name without Large leaves out.

func TestLargeOutputsShowOneRun(t *testing.T) { testOutputsShowOneRun(t, otherCases) }

func TestLargeLinksOfTheAnswerOpen(t *testing.T) { testLinksOfTheAnswerOpen(t, otherCases) }

func TestLargeNextKeepsToTheCounterexample(t *testing.T) {
	testNextKeepsToTheCounterexample(t, otherCases)
}

func TestLargeEveryControlLeads(t *testing.T) { testEveryControlLeads(t, otherCases) }

func TestLargeCardsAgreeWithTheirPages(t *testing.T) { testCardsAgreeWithTheirPages(t, otherCases) }

func TestLargeMainButtonLeadsFromEachCardToTheEnd(t *testing.T) {
	testMainButtonLeadsFromEachCardToTheEnd(t, otherCases)
}

func TestLargeChapters(t *testing.T) { testChapters(t, otherCases) }

func TestLargeApplyFromEveryKindOfRun(t *testing.T) { testApplyFromEveryKindOfRun(t, otherCases) }
func TestLargeEveryChangeOfSettings(t *testing.T)   { testChangesOfOtherRuns(t, sweep.Sample) }

func testChangesOfOtherRuns(t *testing.T, choices sweep.Portion) {
	testEveryChangeOfSettings(t, otherCases, choices)
}

func TestLargeSearchTakesNoVerdictFromOthers(t *testing.T) {
	testSearchTakesNoVerdictFromOthers(t, otherCases)
}

func TestLargeNoCauseWithoutFailure(t *testing.T) { testNoCauseWithoutFailure(t, listed(), 6) }

func TestLargeMatchTurns(t *testing.T) { testMatchTurns(t, otherCases) }

func TestLargeLabelsLeadToFailure(t *testing.T) { testLabelsLeadToFailure(t, listed()[1:]) }

func TestLargeVotePageHasNoHint(t *testing.T) { testVotePageHasNoHint(t, listed()[1:]) }

func TestLargeAnswersViolateTheProperty(t *testing.T) { testAnswersViolateTheProperty(t, sweep.Sample) }

func TestLargeExportOfPresets(t *testing.T) { testExportOfPresets(t, listed()[1:]) }

func TestLargeBoxesKeepTheirQuestion(t *testing.T) { testBoxesKeepTheirQuestion(t, otherCases) }

func TestLargeFixesShowNoFailure(t *testing.T) { testFixesShowNoFailure(t, otherCases) }

func TestLargeChallengeKeepsItsAnswer(t *testing.T) { testChallengeKeepsItsAnswer(t, otherCases) }

func TestLargeWhatPlaySays(t *testing.T) { testWhatPlaySays(t, len(listed())) }
