package web

import (
	"net/http"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/web/internal/aboutview"
)

// abouts are the pages of reports. Each has the claims with their results so far.
func (s *site) abouts() kind[*engine.Scenario] {
	about := func(r *http.Request, sc *engine.Scenario) aboutview.View {
		rows, more := s.searches.Claims(sc)
		boxes, _ := s.boxes(sc)
		v := aboutview.View{
			Frame:  s.Frame(sc.Issue+": "+sc.Title+" · Interleave", "check.css", "about.css"),
			Places: s.Places, Scenario: sc, Judged: s.judge(sc, s.searched), Boxes: boxes, Rows: rows, More: more,
		}
		v.Here = s.printedURL(r, s.About(sc))
		return v
	}
	return kind[*engine.Scenario]{
		parse: func(r *http.Request) (*engine.Scenario, error) {
			a, err := s.state(r, "")
			return a.Scenario, err
		},
		canonical: s.About,
		whole:     func(r *http.Request, sc *engine.Scenario) templ.Component { return about(r, sc).Whole() },
		part:      func(r *http.Request, sc *engine.Scenario) templ.Component { return about(r, sc).Part() },
	}
}
