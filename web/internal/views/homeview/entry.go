package homeview

import (
	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/web/internal/page"
)

// Entry returns the page that a static site shows for a link to a scenario until its engine has
// arrived. It has no picture, because the link may be to any state.
func (h *Handler) Entry(sc *engine.Scenario) templ.Component {
	s := page.Subject{Issue: sc.Issue, Title: sc.Title, Impact: sc.Impact}
	if h.HasWalkthrough(sc) {
		s.Links = append(s.Links, page.NavLink{Label: "Start the walkthrough", Href: h.FirstChapterURL(sc)})
	}
	if !sc.FromFile() {
		s.Links = append(s.Links, page.NavLink{Label: "Read the report", Href: h.About(sc)})
	}
	return page.EntryPage(h.Frame(sc.Issue+": "+sc.Title+" · Interleave", "pages.css"), s)
}

// PlainEntry is like Entry for a link whose subject is not known.
func (h *Handler) PlainEntry() templ.Component {
	return page.EntryPage(h.Frame("Interleave", "pages.css"), page.Subject{Title: "Bug reports, step by step"})
}
