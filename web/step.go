package web

import (
	"net/http"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/runjson"
	"interleave/web/internal/page"
	"interleave/web/internal/results"
	"interleave/web/internal/stepview"
)

// steps are the pages of a state.
func (s *site) steps() kind[address.Address] {
	return kind[address.Address]{
		parse: func(r *http.Request) (address.Address, error) {
			a, err := s.state(r, r.URL.RawQuery)
			if err != nil {
				return a, err
			}
			return s.nameChapter(a)
		},
		canonical: func(a address.Address) string {
			if a.Unknown != nil || a.Lost != "" || a.Notes != nil {
				return "" // the part before the unknown event is shown, or what is left of a link
			}
			return s.Href(a)
		},
		status: func(a address.Address) int {
			if a.Unknown != nil {
				return http.StatusBadRequest
			}
			return http.StatusOK
		},
		whole: func(r *http.Request, a address.Address) templ.Component {
			p := s.stepping(r, a)
			p.Offer(&p)
			if a.Play.Name == "" && !a.Scenario.FromFile() && len(p.Runs()) == 1 {
				// Or else what lies ahead is the answer, or nobody knows it, or each run has its own.
				known, ok := s.known(p.Run, a)
				p.Known, p.Unsearched = known, !ok
			}
			return stepview.Document(p)
		},
		part: func(r *http.Request, a address.Address) templ.Component { return stepview.View(s.stepping(r, a)) },
		json: func(r *http.Request, a address.Address) any {
			at := a.At(a.Step)
			run := analysis.ReplayWith(s.replays.Of, at)
			return runjson.New(at, run, s.fullURL(r, s.Href(at.Stamped(at.DigestOf(run.Trace.View(a.Step))))))
		},
	}
}

// noticesOf is what the page has to say of the address that was asked for.
func noticesOf(r *http.Request) (all []page.Notice) {
	for _, n := range page.NotesOf(r.Context()) {
		all = append(all, page.Notice{Text: n})
	}
	return all
}

// stepping decides what the page of a state shows.
func (s *site) stepping(r *http.Request, a address.Address) stepview.Page {
	run := s.replay(a)
	link := s.fullURL(r, s.Href(run.Stamped()))
	p := run.Page(link, s.shortForm())
	p.Notices = append(p.Notices, noticesOf(r)...)
	run.Ask(&p, s.knownAnswer(a))
	p.Here, p.Share.Alone = onPaper(link), s.startCommand(r)
	if a.Play.Name == "" {
		p.Preview = s.preview(a.Scenario.Issue+": "+p.Heading(), p.Verdict.Key+" "+p.Verdict.More, s.Href(a))
	}
	return p
}

func (s *site) replay(a address.Address) *stepview.Run {
	return stepview.NewRun(s.Places, s.replays, a, s.failures.note).WithVerdicts(s.newestLine, s.result)
}

// quick is the search that distances rest on.
func quick(a address.Address) results.Key {
	return results.Key{Setup: a.Setup, Kind: results.Quick}
}
