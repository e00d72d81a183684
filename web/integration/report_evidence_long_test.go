//go:build long

package integration

import (
	"testing"

	"interleave/e2e/sweep"
)

func TestLargeLinksSayWhatTheyShow(t *testing.T) { sweepLinksSayWhatTheyShow(t, sweep.Sample) }

func sweepLinksSayWhatTheyShow(t *testing.T, cases sweep.Portion) {
	for _, s := range sweep.Cases(cases, listed()) {
		t.Run(s.ID, func(t *testing.T) { testLinksSayWhatTheyShow(t, searching(t, configOf(s)), s) })
	}
}

func TestLargeClaimLinksOpenOnWhatTheyShow(t *testing.T) {
	sweepClaimLinksOpenOnWhatTheyShow(t, sweep.Sample)
}

func sweepClaimLinksOpenOnWhatTheyShow(t *testing.T, cases sweep.Portion) {
	for _, s := range sweep.Cases(cases, listed()) {
		t.Run(s.ID, func(t *testing.T) { testClaimLinksOpenOnWhatTheyShow(t, searching(t, configOf(s)), s) })
	}
}
