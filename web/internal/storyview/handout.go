package storyview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/walk"
	"interleave/web/internal/page"
)

// Handout is a walkthrough to print: a worksheet, or a speaker's notes. It leaves out the chapters
// for maintainers.
type Handout struct {
	page.Frame
	View
	Scenario *engine.Scenario
	Whole    *walk.Walk
}

// issueLabel returns the issue key of the report, or "Primer".
func (h Handout) issueLabel() string {
	if h.Whole.IsPrimer {
		return primerLabel
	}
	return h.Scenario.Issue
}

// worksheetAndNotesLinks returns the links to the worksheet and to the speaker's notes.
func (h Handout) worksheetAndNotesLinks() (worksheet, notes page.NavLink) {
	worksheet.Href, notes.Href = h.handoutURLs(address.Chapter{Scenario: h.Scenario}, h.Whole)
	worksheet.Label, notes.Label = "Worksheet", "Speaker’s notes"
	return worksheet, notes
}

// printedChapters returns the main chapters, each before the reader's turn.
func (h Handout) printedChapters() (all []lessonChapter) {
	for _, c := range h.Whole.Chapters[:h.Whole.Main()] {
		l := h.newLessonChapter(h.Whole, address.Chapter{Scenario: h.Scenario, Name: c.Name})
		l.isPrinted = true
		all = append(all, l)
	}
	return all
}

// worksheetChapters returns the main chapters that ask a question, or all if none does.
func (h Handout) worksheetChapters() []lessonChapter {
	all := h.printedChapters()
	if !slices.ContainsFunc(all, lessonChapter.Asks) {
		return all
	}
	return slices.DeleteFunc(all, func(l lessonChapter) bool { return !l.Asks() })
}

// speakingMinutes returns the time that a speaker needs for the chapter.
func (l lessonChapter) speakingMinutes() int {
	switch {
	case l.Asks():
		return 4
	case l.Move != nil:
		return 2
	}
	return 1
}

// afterTurn returns the chapter as it is after the reader's turn.
func (l lessonChapter) afterTurn() lessonChapter {
	l.at = l.addressAfterMove()
	return l
}

func (h Handout) totalMinutes() int {
	n := 0
	for _, l := range h.printedChapters() {
		n += l.speakingMinutes()
	}
	return n
}

// glossaryTerms returns the words of the glossary that the worksheet uses, each once.
func (h Handout) glossaryTerms() (all []engine.Term) {
	for _, l := range h.worksheetChapters() {
		for _, t := range l.glossaryTerms() {
			if !slices.Contains(all, t) {
				all = append(all, t)
			}
		}
	}
	return all
}
