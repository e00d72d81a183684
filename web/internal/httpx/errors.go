package httpx

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/go-chi/chi/v5"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web/internal/catalog"
	"interleave/web/internal/page"
	"interleave/web/internal/searches"
)

// Error is an error with the status and the page to respond with.
type Error struct {
	status            int
	heading, sentence string
	links             []page.NavLink
}

// NewError returns an error whose page has a heading, a sentence and links to go on with.
func NewError(status int, heading, sentence string, links ...page.NavLink) *Error {
	return &Error{status, heading, sentence, links}
}

func (e *Error) Error() string { return e.sentence }

// Status returns the HTTP status of the error.
func (e *Error) Status() int { return e.status }

// retryError is an error whose page has the field for a link or a class code.
type retryError struct {
	error
	typed string
}

func (e retryError) Unwrap() error { return e.error }

// WithRetry makes the page of err ask again for a link or a class code. Its field has the text typed, unless that is
// too long to correct by hand.
func WithRetry(err error, typed string) error {
	if len(typed) > maxEchoed {
		typed = ""
	}
	return retryError{err, typed}
}

// NotOffered returns the error for a page that a scenario lacks, such as its walkthrough.
func (e *Env) NotOffered(sc *engine.Scenario, what string) error {
	return NewError(http.StatusNotFound, "There is nothing here", sc.Issue+" has no "+what+".",
		page.NavLink{Label: "Step " + sc.Issue, Href: e.Path("/s/" + sc.ID)})
}

// ErrHandled is returned by a handler that has written its response already.
var ErrHandled = errors.New("answered")

// errBusy answers a request whose search or build got no turn, or whose visitor has left.
var errBusy = NewError(http.StatusServiceUnavailable, "The server is busy", "Too many requests wait for their turn. Try again in a minute.")

// addressErrors has the status and the heading for each kind of malformed address.
var addressErrors = map[address.Kind]Error{
	address.Malformed: {status: http.StatusBadRequest, heading: "This address cannot be read"},
	address.Missing:   {status: http.StatusNotFound, heading: "There is nothing here"},
	address.TooLong:   {status: http.StatusRequestURITooLong, heading: "This address is too long"},
}

// Handle adapts a handler that returns an error.
func (e *Env) Handle(handle func(http.ResponseWriter, *http.Request) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if err := handle(w, r); err != nil {
			e.Fail(w, r, err)
		}
	}
}

// Fail responds with the page of an error, or with JSON if the request prefers that. If the URL is a
// valid link with extra characters, it redirects to that link instead.
func (e *Env) Fail(w http.ResponseWriter, r *http.Request, err error) {
	if err == ErrHandled {
		return
	}
	w.Header().Add("Vary", "Accept")
	p := e.toHTTPError(err)
	f, _ := errors.AsType[*address.ParseError](err)
	missing := f != nil && f.Kind == address.Missing
	if missing && catalog.NamesUpload(r.URL.Path) && !wantsJSON(r) {
		e.renderMissingUpload(w, r)
		return
	}
	mayBeDamagedLink := (missing || p.status == http.StatusBadRequest) && r.URL.Path != "/open"
	if mayBeDamagedLink && e.redirectToLink(w, r) {
		return
	}
	if wantsJSON(r) && p.status >= http.StatusBadRequest { // a lower status is an ordinary answer, with links
		e.SendJSON(w, r, p.status, nil, err)
		return
	}
	problem := e.newProblem(r, p.status, p.heading, p.sentence, p.links)
	if retry, ok := errors.AsType[retryError](err); ok {
		problem.Retry = page.LinkForm(e.Path("/open"), retry.typed)
	}
	e.Render(w, r, p.status, page.ProblemPage(problem))
}

// toHTTPError returns the page of an error.
func (e *Env) toHTTPError(err error) *Error {
	if p, ok := errors.AsType[*Error](err); ok {
		return p
	}
	if errors.Is(err, searches.ErrBusy) || errors.Is(err, context.Canceled) {
		return errBusy
	}
	f, ok := errors.AsType[*address.ParseError](err)
	if !ok {
		f = &address.ParseError{Kind: address.Malformed, Sentence: err.Error()}
	}
	p := addressErrors[f.Kind]
	p.sentence = f.Sentence
	if f.Scenario != nil {
		p.links = e.restartLinks(f.Scenario)
	}
	return &p
}

// restartLinks returns the link to the start of a scenario.
func (e *Env) restartLinks(sc *engine.Scenario) []page.NavLink {
	return []page.NavLink{{Label: "Start " + sc.Issue + " afresh", Href: e.Path("/s/" + sc.ID)}}
}

// RenderProblem responds with a page that says what is wrong and how to go on.
func (e *Env) RenderProblem(w http.ResponseWriter, r *http.Request, status int, heading, sentence string, links ...page.NavLink) {
	e.Render(w, r, status, page.ProblemPage(e.newProblem(r, status, heading, sentence, links)))
}

func (e *Env) newProblem(r *http.Request, status int, heading, sentence string, links []page.NavLink) page.Problem {
	p := page.Problem{
		Frame: e.Frame(heading+" · Interleave", "pages.css"), Heading: heading, Sentence: sentence,
		Links: append(slices.Clip(links), page.NavLink{Label: "All reports", Href: e.Path("/")}), // requests may share links
	}
	if status == http.StatusOK {
		p.Here = e.PrintedURL(r, e.Path(r.URL.RequestURI()))
	} else {
		p.Address = truncateURI(r.URL.RequestURI())
	}
	return p
}

// maxEchoed is the number of bytes of a visitor's address or link that an error page repeats.
const maxEchoed = 300

// truncateURI keeps error pages and log lines short.
func truncateURI(uri string) string {
	if len(uri) <= maxEchoed {
		return uri
	}
	return fmt.Sprintf("%s… (%d characters)", uri[:maxEchoed], len(uri))
}

// NotFound handles a URL without a route.
func (e *Env) NotFound(w http.ResponseWriter, r *http.Request) {
	if e.redirectToLink(w, r) {
		return
	}
	e.RenderProblem(w, r, http.StatusNotFound, "There is nothing here", "No page has this address.")
}

// MethodNotAllowed handles a method that a route does not accept.
func (e *Env) MethodNotAllowed(w http.ResponseWriter, r *http.Request) {
	route := chi.RouteContext(r.Context())
	accepts := func(method string) bool {
		return route.Routes.Match(chi.NewRouteContext(), method, cmp.Or(route.RoutePath, r.URL.RawPath, r.URL.Path))
	}
	var allowed []string
	if accepts(http.MethodGet) {
		allowed = append(allowed, http.MethodGet, http.MethodHead)
	}
	if accepts(http.MethodPost) {
		allowed = append(allowed, http.MethodPost)
	}
	w.Header().Set("Allow", strings.Join(allowed, ", "))
	if !accepts(http.MethodGet) {
		sentence := fmt.Sprintf("It does not accept %s. Go back to the page that led here.", r.Method)
		e.RenderProblem(w, r, http.StatusMethodNotAllowed, "This address is no page", sentence)
		return
	}
	sentence := fmt.Sprintf("It does not accept %s. Open it as a link.", r.Method)
	e.RenderProblem(w, r, http.StatusMethodNotAllowed, "This page can only be read", sentence)
}

// renderMissingUpload responds to a link whose file this server lacks, and offers to take the
// file.
func (e *Env) renderMissingUpload(w http.ResponseWriter, r *http.Request) {
	then := e.Path("") + "/" + strings.TrimPrefix(strings.TrimPrefix(r.URL.RequestURI(), e.Path("")), "/")
	sentence := "The link is right, and the file of its run is on another server."
	var links []page.NavLink
	if e.AcceptsFiles(r) {
		sentence = "The link is right. Open the file here, and you see the same step."
		links = append(links, page.NavLink{Label: "Open the file", Href: e.Path("/import?" + url.Values{"then": {then}}.Encode())})
	}
	heading := "This server does not have the file"
	if e.IsStatic() {
		heading = "This site does not have the file"
	}
	e.RenderProblem(w, r, http.StatusNotFound, heading, sentence, links...)
}
