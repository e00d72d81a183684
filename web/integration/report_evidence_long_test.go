//go:build long

package integration

import "testing"

func TestLargeLinksSayWhatTheyShow(t *testing.T) {
	for _, s := range listed() {
		t.Run(s.ID, func(t *testing.T) { testLinksSayWhatTheyShow(t, searching(t, configOf(s)), s) })
	}
}

func TestLargeClaimLinksOpenOnWhatTheyShow(t *testing.T) {
	for _, s := range listed() {
		t.Run(s.ID, func(t *testing.T) { testClaimLinksOpenOnWhatTheyShow(t, searching(t, configOf(s)), s) })
	}
}
