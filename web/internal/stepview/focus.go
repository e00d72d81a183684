package stepview

import (
	"interleave/engine"
	"interleave/web/internal/page"
)

// focus is what a chapter does to the board of its state.
type focus struct {
	on     bool            // there is a chapter
	told   map[string]bool // keys of cells and of components that it speaks of
	hidden map[string]bool // keys of cells that a question asks for, which is not answered yet
	since  string          // from where the marks count, in words; empty: from the last step
}

// hidden replaces a value that would give away the answer.
const hidden = "hidden until you answer"

// hides reports whether a cell would tell an answer: it is asked for, or it explains what
// happens next.
func (f focus) hides(key string, c engine.Cell) bool {
	return !f.told[key] && (f.hidden[key] || len(f.hidden) > 0 && c.Derived)
}

// Chapter returns what the page of a chapter shares with the step page of its state. link is the
// whole address of the chapter.
func (u *Run) Chapter(link string, short page.ShortForm) page.Chapter {
	s := u.a.Scenario
	return page.Chapter{
		Frame: u.places.Frame(u.title(), steppingSheets...), Issue: s.Issue, Heading: s.Title,
		Form: u.form(), Share: u.Share(link, short), Step: u.a.Step, Length: u.trace.Len(), Menus: u.menus(),
	}
}
