// Package homeview has the start page and the page that begins a class.
package homeview

import (
	"net/http"
	"sync"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web/internal/httpx"
	"interleave/web/internal/results"
)

// Handler serves both pages.
type Handler struct {
	*httpx.Env
	Results  *results.Results
	drawings func() drawings
}

// NewHandler returns a Handler that draws the reports when the start page is first requested.
func NewHandler(env *httpx.Env, found *results.Results) *Handler {
	h := &Handler{Env: env, Results: found}
	h.drawings = sync.OnceValue(h.draw)
	return h
}

// HandleHome responds with the start page.
func (h *Handler) HandleHome(w http.ResponseWriter, r *http.Request) {
	f := h.Frame("Interleave: bugs of Apache Ozone, one step at a time", "start.css")
	f.Here = h.PrintedURL(r, h.Path("/"))
	var cards []reportCard
	for _, sc := range h.Catalog.Reports {
		cards = append(cards, h.newCard(sc))
	}
	h.Render(w, r, http.StatusOK, h.startPage(f, cards))
}

// HandleTeach responds with the page that begins a class.
func (h *Handler) HandleTeach(w http.ResponseWriter, r *http.Request) {
	h.Render(w, r, http.StatusOK, h.teachPage(h.Frame("Teach a class · Interleave", "start.css")))
}

// firstLessonLink returns the link of the page that a class sees first.
func (h *Handler) firstLessonLink(sc *engine.Scenario) string {
	if h.HasWalk(sc) {
		return h.FirstChapter(sc, false).String()
	}
	return address.Of(sc, sc.Default(), nil).String()
}
