//go:build browser

package e2e_test

import (
	"testing"
)

// testNotes writes notes on the static site, and reads them on a first visit.
func (s *staticSite) testNotes(t *testing.T) {
	link := writeFourNotes(t, newReader(t, at(s.base, "k=10&p=report")))
	reader := newReader(t, link)
	readFourNotes(t, reader)
	reader.click(".sections a[href*='/about']")
	reader.click(".opening #to-note")
	reader.wait(`#view[data-chapter="note-4"]`)
	beginWalkthroughFromList(t, s.base)
}
