package page

import (
	"context"
	"net/url"
	"slices"
	"strings"
)

// ReturnKey is the query parameter that names the step from which a reader went to another page of the report.
const ReturnKey = "back"

// maxAddressLength is the length of the longest address that a page accepts.
const maxAddressLength = 12_000

// Return is the step that a reader came from. The zero value means that there is none.
type Return struct {
	Href    string
	Query   string // of its address
	Chapter string // the URL of the lecture's chapter from which the reader came to that step, if any
}

type returnKey struct{}

// WithReturn returns a context in which the navigation bar links back to a step.
func WithReturn(ctx context.Context, r Return) context.Context {
	return context.WithValue(ctx, returnKey{}, r)
}

// ReturnFrom returns the step that WithReturn has stored.
func ReturnFrom(ctx context.Context) Return {
	r, _ := ctx.Value(returnKey{}).(Return)
	return r
}

// Carry adds the step to the URL of another page of the report, unless that would get too long.
func (r Return) Carry(href string) string {
	if r.Href == "" {
		return href
	}
	sign := "?"
	if strings.Contains(href, "?") {
		sign = "&"
	}
	if carried := href + sign + ReturnKey + "=" + url.QueryEscape(r.Query); len(carried) <= maxAddressLength {
		return carried
	}
	return href
}

// Leaving returns a copy of r for a step page. Its links to the given sections carry step, so that those pages can
// lead back to the step.
func (r Report) Leaving(step Return, sections ...Section) Report {
	r.Sections = slices.Clone(r.Sections)
	for i, s := range r.Sections {
		if slices.Contains(sections, Section(s.Label)) {
			r.Sections[i].Href = step.Carry(s.Href)
		}
	}
	return r
}

// sectionURL returns where a section of the bar leads.
func (r Return) sectionURL(s NavLink) string {
	switch section := Section(s.Label); {
	case section == SectionStep && r.Href != "":
		return r.Href
	case section == SectionWalkthrough && r.Chapter != "":
		return r.Chapter
	case section == SectionCheck || section == SectionReport:
		return r.Carry(s.Href)
	}
	return s.Href
}
