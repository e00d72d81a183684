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
}

// testEarlyNotes begins a walkthrough from the list on a first visit, while the engine is still loading.
func (s *staticSite) testEarlyNotes(t *testing.T) {
	release := s.withholdEngine(t)
	tb := newTab(t, scriptOn)
	tb.open(s.base + "/lessons")
	tb.click("#write-own a")
	tb.wait("html[data-worker] #note-title:focus")
	tb.fill("#note-title", "The start")
	tb.click("#note-read")
	tb.wait(`html[data-waiting="share"]`)
	wantInSight(t, tb, "#loading p")
	want(t, "whether the editor reports a problem", tb.exists("#note-room.x"), false)
	release()
	tb.wait(`html:not([data-waiting]) #view[data-chapter="note-1"]`)
}
