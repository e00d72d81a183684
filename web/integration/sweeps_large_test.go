//go:build long && sweeps

package integration

import (
	"testing"

	"interleave/e2e/sweep"
)

// These take the cases that the long test of the same name leaves out. They belong to the part sweeps of ./check.

func TestRestOfBoxAndCodeHaveOneVerdict(t *testing.T) { testBoxAndCodeHaveOneVerdict(t, sweep.Rest) }

func TestRestOfLinksSayWhatTheyShow(t *testing.T) { sweepLinksSayWhatTheyShow(t, sweep.Rest) }

func TestRestOfAnswersViolateTheProperty(t *testing.T) { testAnswersViolateTheProperty(t, sweep.Rest) }

func TestRestOfEveryChangeOfSettings(t *testing.T) { testChangesOfOtherRuns(t, sweep.Rest) }

func TestRestOfClaimLinksOpenOnWhatTheyShow(t *testing.T) {
	sweepClaimLinksOpenOnWhatTheyShow(t, sweep.Rest)
}

func TestRestOfSavedPagesTellWhatTheServerDoes(t *testing.T) { compareSavedReports(t, sweep.Rest) }
