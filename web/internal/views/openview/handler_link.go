package openview

import (
	"fmt"
	"net/http"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
)

// LinkTarget describes where a pasted link leads.
type LinkTarget struct {
	State   address.Address // set for the link of a step
	Chapter address.Chapter // set for the link of a chapter
	Taken   []address.Taken // what was trimmed from around the link

	other string // the path of any other page, or of a step whose address needs a warning

	fragment string // with its "#", or ""; it may name the open tab
}

// Path returns the canonical path and query.
func (t LinkTarget) Path() string {
	switch {
	case t.other != "":
		return t.other
	case t.Chapter.IsSet():
		return t.Chapter.String()
	}
	return t.State.String()
}

// IsState reports whether the link leads to a step or a chapter without any warning.
func (t LinkTarget) IsState() bool { return t.other == "" }

// ParseLink parses a link in any of the forms in which people paste it.
func (h *LinkHandler) ParseLink(r *http.Request, text string) (to LinkTarget, err error) {
	if len(text) > address.MaxPasted {
		sentence := fmt.Sprintf("This has %d characters. A link has at most %d.", len(text), address.MaxLength)
		return to, &address.ParseError{Kind: address.TooLong, Sentence: sentence}
	}
	release, err := h.HoldUpload(r, text)
	if err != nil {
		return to, err
	}
	defer release()
	p, ok := address.Paste(h.Catalog.Candidates(text), text)
	if !ok {
		id := exampleID(h.Catalog.Reports)
		sentence := "This is not an Interleave link. A link looks like /s/" + id + "?p=report or /l/4k0w2m9."
		return to, &address.ParseError{Kind: address.Malformed, Sentence: sentence}
	}
	if err := h.RefuseHiddenFile(r, p.Path); err != nil { // the text may have escaped the file's ID
		return to, err
	}
	to.Taken = p.Taken
	page, isScenario := strings.CutPrefix(p.Path, "/s/")
	_, name, _ := strings.Cut(page, "/")
	switch {
	case !isScenario: // a short link or a classroom
		to.other = p.Path
		return to, nil
	case strings.HasPrefix(name, "walk/"):
		if to.Chapter, err = address.ParseChapter(h.Catalog.Candidates(p.Path), p.Path, p.Query); err != nil {
			return to, err
		}
		to.Chapter, err = h.Stories.CanonicalChapter(to.Chapter)
		return to, err
	}
	to.State, err = p.State(h.Catalog.Candidates(p.Path))
	if p.Fragment != "" {
		to.fragment = "#" + p.Fragment
	}
	if err != nil {
		return to, err
	}
	switch a := to.State; {
	case name != "" && a.Play.Name == "": // another page of the report, such as Check
		to.other = address.With(p.Path, p.Query)
	case a.Unknown != nil || a.Lost != "" || a.Warnings != nil || a.LeftOut() != nil: // the page must warn about this query
		to.other = address.With(a.Page(), p.Query)
	}
	return to, nil
}

// exampleID returns the ID of a report, for an example of a link.
func exampleID(reports []*engine.Scenario) string {
	if len(reports) == 0 {
		return "REPORT"
	}
	return reports[0].ID
}
