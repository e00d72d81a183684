//go:build browser && sweeps

package e2e_test

import (
	"slices"
	"testing"

	"interleave/e2e/sweep"
	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios"
)

// These take the cases that the quick test of the same name leaves out. They are the part sweeps of ./check.

func TestLargeArrowsCrossNothing(t *testing.T) { testArrowsCrossNothing(t, sweep.Rest) }

func TestLargeChaptersFit(t *testing.T) { testChaptersFit(t, sweep.Rest) }

func TestLargeCompareReports(t *testing.T) { testCompareReports(t, sweep.Rest) }

func TestLargeEachFailureOffersReplay(t *testing.T) { testEachFailureOffersReplay(t, sweep.Rest) }

func TestLargeEndingsAndPlay(t *testing.T) { testEndingsAndPlay(t, sweep.Rest) }

func TestLargeEveryPresetFits(t *testing.T) { testEveryPresetFits(t, sweep.Rest) }

func TestLargeEveryScenarioFits(t *testing.T) { testEveryScenarioFits(t, sweep.Rest) }

func TestLargeLabelsFitTheirButtons(t *testing.T) { testLabelsFitTheirButtons(t, sweep.Rest) }

func TestLargeNothingJumps(t *testing.T) { testNothingJumps(t, sweep.Rest) }

func TestLargeRandomInputsAtAnySpeed(t *testing.T) { testRandomInputsAtAnySpeed(t, sweep.Rest) }

func TestLargeRandomStatesFit(t *testing.T) { testRandomStatesFit(t, sweep.Rest) }

func TestLargeRunAndNotesAreSlides(t *testing.T) { testRunAndNotesAreSlides(t, sweep.Rest) }

func TestLargeReadings(t *testing.T) { testReadings(t, sweep.Rest) }

func TestLargeDiagramFits(t *testing.T) { testDiagramFits(t, sweep.Rest) }

func TestLargeVoteOnEachReport(t *testing.T) { testVoteOnEachReport(t, sweep.Rest) }

func TestLargePanelShowsTheDecidingLine(t *testing.T) { testPanelShowsTheDecidingLine(t, sweep.Rest) }

func TestLargePlayTellsTheStory(t *testing.T) { testPlayTellsTheStory(t, sweep.Rest) }

func TestLargeWindowHoldsBothVersions(t *testing.T) { testWindowHoldsBothVersions(t, sweep.Rest) }

func TestLargeSlotsHoldStill(t *testing.T) { testSlotsHoldStill(t, sweep.Rest) }

func TestLargeSavedComparisonsFit(t *testing.T) { testSavedComparisonsFit(t, sweep.Rest) }

// TestLargeWalkthroughSlides checks every walkthrough as TestLectureSlides checks the lecture.
func TestLargeWalkthroughSlides(t *testing.T) {
	t.Parallel()
	for _, part := range walkthrough.Course(scenarios.All()) {
		t.Run(part.First.Scenario.ID+"/"+part.First.Name, func(t *testing.T) {
			var chapters, forClass []address.Chapter
			for _, about := range part.Abouts {
				chapter := address.Chapter{Scenario: part.First.Scenario, Name: about.Name}
				chapters = append(chapters, chapter)
				if slices.Contains(tickets, chapter.Scenario.ID) && !about.Maintainers {
					forClass = append(forClass, chapter)
				}
			}
			checkChapterSlides(t, chapters, forClass)
		})
	}
}

// TestLargeStaticSite builds a site of its own, and then a second time, which takes minutes.
func TestLargeStaticSite(t *testing.T) {
	t.Parallel()
	s := buildSite(t)
	t.Run("publishing twice", func(t *testing.T) {
		s.testPublishingTwice(t, newReader(t, s.trace+"?k=1"))
		want(t, "downloads of parts of the engine", int(s.downloads.Load()), len(s.parts))
	})
	t.Run("main buttons", func(t *testing.T) {
		s.withholdEngine(t)
		s.testMainButtons(t, sweep.Rest)
	})
}
