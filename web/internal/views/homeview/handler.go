// Package homeview has the pages that belong to no report: the start page, the list of
// walkthroughs, the help page, and the reference of links, commands and JSON.
package homeview

import (
	"net/http"
	"sync"

	"interleave/engine/report/fix"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/httpx"
	"interleave/web/internal/places"
)

// Handler serves the start page and the list of walkthroughs.
type Handler struct {
	*httpx.Env
	searched fix.Found
	content  func() startContent
	course   []walkthrough.CoursePart
}

// NewHandler returns a Handler that replays the reports when the start page is first requested. searched has the results
// by which it judges their patches.
func NewHandler(env *httpx.Env, searched fix.Found) *Handler {
	h := &Handler{Env: env, searched: searched, course: places.Course(env.Places)}
	h.content = sync.OnceValue(h.newStartContent)
	return h
}

// HandleHome responds with the start page.
func (h *Handler) HandleHome(w http.ResponseWriter, r *http.Request) {
	sections := h.sections()
	f := h.Frame(pageTitle(sections), "pages.css")
	f.Here = h.PrintedURL(r, h.Path("/"))
	h.Render(w, r, http.StatusOK, h.startPage(f, sections))
}

// HandleWalkthroughs responds with the list of walkthroughs. A teacher also starts a class from this page.
func (h *Handler) HandleWalkthroughs(w http.ResponseWriter, r *http.Request) {
	h.Render(w, r, http.StatusOK, h.walkthroughsPage(h.Frame("Walkthroughs · Interleave", "pages.css")))
}
