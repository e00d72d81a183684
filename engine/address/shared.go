package address

import (
	"cmp"
	"net/url"
	"strconv"
	"strings"
)

// SharedNotes is the last part of the path of a walkthrough whose notes are in the link:
//
//	/s/ID/walk/shared-notes? [note=N] text=PACKED [k=]
//
// All its chapters have this one path, so a static site needs one file for them.
const SharedNotes = "shared-notes"

const notePrefix = "note-"

// NoteName returns the name of the chapter of a note, from 1.
func NoteName(n int) string { return notePrefix + strconv.Itoa(n) }

// formatSharedNotesLink is [Chapter.String] for a walkthrough whose notes are in the link.
func (c Chapter) formatSharedNotesLink() string {
	var q queryPairs
	if c.Name != NoteName(1) {
		q.addUnlessEmpty("note", strings.TrimPrefix(c.Name, notePrefix))
	}
	q.addUnlessEmpty("text", url.QueryEscape(c.Text))
	q.addUnlessEmpty("k", c.formatStep())
	return WalkthroughPath(c.Scenario) + "/" + SharedNotes + withQuestionMark(q.String())
}

// NoteValue returns the note's number and the step as one value, such as "2.14", or "2" without a step. A button
// of a form can send only one value.
func (c Chapter) NoteValue() string {
	return strings.TrimSuffix(strings.TrimPrefix(c.Name, notePrefix)+"."+c.formatStep(), ".")
}

// readSharedNotesQuery reads the query of a walkthrough whose notes are in the link. Its note may
// also be a [Chapter.NoteValue].
func (c *Chapter) readSharedNotesQuery(query string) error {
	if len(query) > MaxLength {
		return &ParseError{TooLong, "This link is too long for a walkthrough. Ask its sender for a shorter one, or for a file.", c.Scenario}
	}
	values, _ := url.ParseQuery(query) // what other programs have added may be anything
	c.Text = values.Get("text")
	if c.Text == "" {
		return malformedLinkError(c.Scenario, "The end of this link is missing: it has no notes. Ask its sender for the whole link.")
	}
	note, step, _ := strings.Cut(cmp.Or(values.Get("note"), "1"), ".")
	n, err := strconv.Atoi(note)
	if err != nil || n < 1 {
		return malformedLinkError(c.Scenario, "note is the number of a note, as in note=2, not %q.", note[:min(len(note), 20)])
	}
	c.Name = NoteName(n)
	if c.Step, err = strconv.Atoi(cmp.Or(step, values.Get("k"))); err != nil {
		c.Step = 0 // the chapter is shown at its own step
	}
	c.HasStep = err == nil
	return nil
}
