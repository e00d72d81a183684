package stepview

import (
	"interleave/engine"
	"interleave/engine/walk"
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

// ChapterFocus is the chapter that a page shows beside its state: a part of it, the keys of the
// cells that it hides, and the step from which its marks count, which From puts into words.
// With From empty they count from the step before.
type ChapterFocus struct {
	Part   walk.Part
	Hidden map[string]bool
	Step   int
	From   string
}

// Chapter begins the page of a chapter with its state: the whole board, what the chapter
// speaks of first. link is the whole address of the chapter.
func (u *Run) Chapter(b ChapterFocus, link string, short page.ShortForm) page.Chapter {
	u.focus = focus{on: true, told: map[string]bool{}, hidden: b.Hidden, since: b.From}
	if b.From != "" {
		u.from, u.before = b.Step, u.trace.View(b.Step)
	}
	cells, components := b.Part.Told()
	for _, key := range append(cells, components...) {
		u.focus.told[key] = true
	}
	s := u.a.Scenario
	return page.Chapter{
		Frame: u.places.Frame(u.title(), steppingSheets...), Issue: s.Issue, Heading: s.Title, About: u.places.About(s),
		Form: u.form(), Share: u.Share(link, short), Step: u.a.Step, Length: u.trace.Len(), State: u.state(), Menus: u.menus(),
	}
}
