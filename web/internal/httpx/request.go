package httpx

import (
	"mime"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/go-chi/chi/v5"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web/internal/page"
)

// ParseAddress parses query as an address of the scenario that the route names.
func (e *Env) ParseAddress(r *http.Request, query string) (address.Address, error) {
	path := "/s/" + chi.URLParam(r, "id")
	if name := chi.URLParam(r, "challenge"); name != "" {
		path += "/challenge/" + name
	}
	return address.Parse(e.Catalog.Candidates(path), path, query)
}

// ParseReturn parses the query of the step that a reader came from. It returns the zero value if the query is
// invalid.
func (e *Env) ParseReturn(r *http.Request, query string) page.Return {
	a, err := e.ParseAddress(r, query)
	if err != nil {
		return page.Return{}
	}
	back := page.Return{Href: e.Href(a), Query: a.Query()}
	if a.FromChapter.Lecture != "" {
		back.Chapter = e.Path(a.FromChapter.String())
	}
	return back
}

// extractReturnStep removes the parameter page.ReturnKey from a query, and returns the rest. That parameter names
// the step that the reader came from. The returned request has this step in its context.
func (e *Env) extractReturnStep(r *http.Request, query string) (_ *http.Request, rest string) {
	if values := r.URL.Query(); values.Has(page.ReturnKey) {
		r = r.WithContext(page.WithReturn(r.Context(), e.ParseReturn(r, values.Get(page.ReturnKey))))
	}
	isReturnStep := func(part string) bool { return strings.HasPrefix(part, page.ReturnKey+"=") }
	parts := slices.DeleteFunc(strings.Split(query, "&"), isReturnStep)
	return r, strings.Join(parts, "&")
}

// RouteScenario returns the scenario that the route names, or nil.
func (e *Env) RouteScenario(r *http.Request) *engine.Scenario {
	id := chi.URLParam(r, "id")
	return engine.Find(e.Catalog.Candidates(id), id)
}

// RequestNotices returns the warnings collected while the URL was parsed.
func RequestNotices(r *http.Request) (all []page.Notice) {
	for _, n := range page.NotesFrom(r.Context()) {
		all = append(all, page.Notice{Text: n})
	}
	return all
}

// wantsJSON reports whether a request accepts JSON at least as much as HTML.
func wantsJSON(r *http.Request) bool {
	quality := map[string]float64{}
	for accepted := range strings.SplitSeq(strings.Join(r.Header.Values("Accept"), ","), ",") {
		kind, more, _ := mime.ParseMediaType(accepted)
		q, err := strconv.ParseFloat(more["q"], 64)
		if err != nil {
			q = 1
		}
		quality[kind] = max(quality[kind], q)
	}
	json := quality["application/json"]
	return json > 0 && json >= quality["text/html"]
}

// RoutePattern returns the pattern that a request has matched, or "".
func RoutePattern(r *http.Request) string { return chi.RouteContext(r.Context()).RoutePattern() }

// LogTarget returns what the log may say about a request: the URL for a scenario's page, and otherwise only the
// route. That keeps classroom codes and handover keys out of the log.
func LogTarget(r *http.Request) string {
	if at := RoutePattern(r); !strings.HasPrefix(at, "/s/") {
		return at
	}
	return truncateURI(r.URL.RequestURI())
}
