package web

import (
	"net/http"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/web/internal/page"
	"interleave/web/internal/stepview"
)

// challenges are the pages that list what there is to find in a scenario. Each challenge is
// played on the page of its state.
func (s *site) challenges() kind[*engine.Scenario] {
	return kind[*engine.Scenario]{
		parse: func(r *http.Request) (*engine.Scenario, error) {
			a, err := s.state(r, "")
			if err == nil && len(a.Scenario.Challenges) == 0 {
				return nil, &wrong{http.StatusNotFound, "There is nothing here", a.Scenario.Issue + " has no challenges.",
					[]page.Way{{Label: "Step " + a.Scenario.Issue, Href: s.Path("/s/" + a.Scenario.ID)}}}
			}
			return a.Scenario, err
		},
		canonical: s.Challenges,
		whole: func(r *http.Request, sc *engine.Scenario) templ.Component {
			f := s.Frame(sc.Issue+", challenges · Interleave", "challenge.css")
			f.Here = s.printedURL(r, s.Challenges(sc))
			return stepview.Challenges(f, s.Places, sc, s.Path(s.Assets().Path("results.js")))
		},
	}
}
