// Package homeview has the start page and the page that begins a class.
package homeview

import (
	"context"
	"net/http"
	"sync"
	"time"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/systems"
	"interleave/engine/walk"
	"interleave/web/internal/httpx"
	"interleave/web/internal/results"
)

// firstSearchWait is how long the start page waits for reports that have no stored results.
const firstSearchWait = 500 * time.Millisecond

// Handler serves both pages.
type Handler struct {
	*httpx.Env
	Results  *results.Results
	drawings func() drawings
	course   []walk.Lesson
}

// NewHandler returns a Handler that draws the reports when the start page is first requested.
func NewHandler(env *httpx.Env, found *results.Results) *Handler {
	h := &Handler{Env: env, Results: found, course: walk.Course(env.Catalog.Reports)}
	h.drawings = sync.OnceValue(h.drawStartPage)
	return h
}

// HandleHome responds with the start page.
func (h *Handler) HandleHome(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), h.ScaleTimeout(firstSearchWait))
	defer cancel()
	search := func(u engine.Setup) (explore.Result, bool) {
		result, ok := h.Results.Wait(ctx, results.QuickKey(u))
		return result, ok && result.Complete
	}
	var sections []section
	for _, g := range systems.Groups(h.Catalog.Reports) {
		s := section{System: g.System}
		for _, sc := range g.Reports {
			s.cards = append(s.cards, h.newCard(sc, search))
		}
		sections = append(sections, s)
	}
	f := h.Frame(pageTitle(sections), "start.css", "cards.css")
	f.Here = h.PrintedURL(r, h.Path("/"))
	h.Render(w, r, http.StatusOK, h.startPage(f, sections))
}

// HandleTeach responds with the page that begins a class.
func (h *Handler) HandleTeach(w http.ResponseWriter, r *http.Request) {
	h.Render(w, r, http.StatusOK, h.teachPage(h.Frame("Teach a class · Interleave", "pages.css")))
}

// prerender renders a component once, for all requests.
func prerender(c templ.Component) templ.Component {
	html, err := templ.ToGoHTML(context.Background(), c)
	return templ.Raw(html, err)
}
