package web

import (
	"errors"
	"fmt"
	"net/http"
	"runtime/debug"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// faults are the pages for what is wrong with an address, without its sentence.
var faults = map[address.Kind]wrong{
	address.Malformed: {status: http.StatusBadRequest, heading: "This address cannot be read"},
	address.Missing:   {status: http.StatusNotFound, heading: "There is nothing here"},
	address.TooLong:   {status: http.StatusRequestURITooLong, heading: "This address is too long"},
}

// wrong is an error that has a page of its own.
type wrong struct {
	status            int
	heading, sentence string
	ways              []page.Way // to go on
}

func (w *wrong) Error() string { return w.sentence }

// errAnswered is the error of a handler that has answered already.
var errAnswered = errors.New("answered")

// orFault answers with a handler, or else with the page of its error.
func (s *site) orFault(handle func(http.ResponseWriter, *http.Request) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if err := handle(w, r); err != nil {
			s.fault(w, r, err)
		}
	}
}

// fault answers with the page of an error, or leads to the link inside an address that has no
// page.
func (s *site) fault(w http.ResponseWriter, r *http.Request, err error) {
	p := s.explained(err)
	f, _ := errors.AsType[*address.Fault](err)
	missing := f != nil && f.Kind == address.Missing
	switch {
	case err == errAnswered:
	case missing && fileID.MatchString(r.URL.Path):
		s.lacksFile(w, r)
	case (missing || p.status == http.StatusBadRequest) && r.URL.Path != "/open" && s.redirectToLink(w, r):
	default:
		s.problem(w, r, p.status, p.heading, p.sentence, p.ways...)
	}
}

// explained returns the page of an error.
func (s *site) explained(err error) *wrong {
	if p, ok := errors.AsType[*wrong](err); ok {
		return p
	}
	f, ok := errors.AsType[*address.Fault](err)
	if !ok {
		f = &address.Fault{Kind: address.Malformed, Sentence: err.Error()}
	}
	p := faults[f.Kind]
	p.sentence = f.Sentence
	if f.Scenario != nil {
		p.ways = s.startAgain(f.Scenario)
	}
	return &p
}

// startAgain returns the link to the start of a scenario.
func (s *site) startAgain(sc *engine.Scenario) []page.Way {
	return []page.Way{{Label: "Start " + sc.Issue + " afresh", Href: s.Path("/s/" + sc.ID)}}
}

// problem is a page that says what is wrong and how to go on.
func (s *site) problem(w http.ResponseWriter, r *http.Request, status int, heading, sentence string, ways ...page.Way) {
	p := page.Problem{
		Frame: s.Frame(heading + " · Interleave"), Heading: heading, Sentence: sentence,
		Ways: append(ways, page.Way{Label: "All reports", Href: s.Path("/")}),
	}
	if status == http.StatusOK {
		p.Here = s.printedURL(r, s.Path(r.URL.RequestURI()))
	} else {
		p.Address = clipped(r.URL.RequestURI())
	}
	s.render(w, r, status, page.Wrong(p))
}

// clipped keeps a page small when the address is not.
func clipped(uri string) string {
	const longest = 300
	if len(uri) <= longest {
		return uri
	}
	return fmt.Sprintf("%s… (%d characters)", uri[:longest], len(uri))
}

func (s *site) notFound(w http.ResponseWriter, r *http.Request) {
	if s.redirectToLink(w, r) {
		return
	}
	s.problem(w, r, http.StatusNotFound, "There is nothing here", "No page has this address.")
}

func (s *site) notAllowed(w http.ResponseWriter, r *http.Request) {
	s.problem(w, r, http.StatusMethodNotAllowed, "This page can only be read", fmt.Sprintf("It does not accept %s. Open it as a link.", r.Method))
}

// recovers turns a panic into a page with the address and a way back. The log has the cause,
// once.
func (s *site) recovers(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			cause := recover()
			if cause == nil {
				return
			}
			if cause == http.ErrAbortHandler {
				panic(cause)
			}
			f, ok := cause.(*engine.Failure)
			if !ok || f.What == "" {
				s.Log.Error("a page failed", "at", loggable(r), "cause", cause, "stack", string(debug.Stack()))
				s.problem(w, r, http.StatusInternalServerError, "This page cannot be shown",
					"This is a mistake in Interleave. The log of the server says more.")
				return
			}
			var ways []page.Way
			if sc := s.named(r); sc != nil {
				f.In(sc.ID)
				ways = s.startAgain(sc)
			}
			s.failures.note(f)
			s.problem(w, r, http.StatusInternalServerError, "This state cannot be shown", sentences.Sentence(f.Error())+" This is a mistake in the model. The log of the server says more.", ways...)
		}()
		next.ServeHTTP(w, r)
	})
}
