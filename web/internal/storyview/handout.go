package storyview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/walk"
	"interleave/web/internal/page"
)

// Handout is a walkthrough to print: a worksheet, or a speaker's notes on it. Chapters for
// maintainers are no part of a lesson.
type Handout struct {
	page.Frame
	View
	Scenario *engine.Scenario
	Whole    *walk.Walk
}

// label names what the walkthrough is about: its report, or the primer.
func (h Handout) label() string {
	if h.Whole.IsPrimer {
		return primerLabel
	}
	return h.Scenario.Issue
}

// links returns those to the worksheet and to the notes.
func (h Handout) links() (worksheet, notes page.NavLink) {
	worksheet.Href, notes.Href = h.handoutURLs(address.Chapter{Scenario: h.Scenario}, h.Whole)
	worksheet.Label, notes.Label = "Worksheet", "Speaker’s notes"
	return worksheet, notes
}

func (h Handout) lessons() (all []lesson) {
	for _, c := range h.Whole.Chapters[:h.Whole.Main()] {
		l := h.newLesson(h.Whole, address.Chapter{Scenario: h.Scenario, Name: c.Name})
		l.isPrinted = true
		all = append(all, l)
	}
	return all
}

// minutes is the time that a speaker needs for a chapter.
func (l lesson) minutes() int {
	switch {
	case l.Ask != nil, l.Move.Rival() != nil:
		return 4
	case l.Move != nil:
		return 2
	}
	return 1
}

// done returns the chapter after the reader's turn.
func (l lesson) done() lesson {
	l.at = l.moved()
	return l
}

func (h Handout) minutes() int {
	n := 0
	for _, l := range h.lessons() {
		n += l.minutes()
	}
	return n
}

// terms returns the words of the glossary that the chapters use, each once.
func (h Handout) terms() (all []engine.Term) {
	for _, l := range h.lessons() {
		for _, t := range l.terms() {
			if !slices.Contains(all, t) {
				all = append(all, t)
			}
		}
	}
	return all
}
