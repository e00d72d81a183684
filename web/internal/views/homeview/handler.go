// Package homeview has the pages that belong to no report: the start page, the list of
// walkthroughs, the help page, and the reference of links, commands and JSON.
package homeview

import (
	"net/http"
	"sync"

	"interleave/engine"
	"interleave/engine/report/fix"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/httpx"
	"interleave/web/internal/places"
)

// Handler serves the start page and the list of walkthroughs.
type Handler struct {
	*httpx.Env
	patchLine PatchLine
	content   func() startContent
	course    []walkthrough.CoursePart
}

// A PatchLine returns what the searches say about a report's patch by now. ok is false without a patch. It may panic
// if the model does.
type PatchLine func(*engine.Scenario) (line fix.Sign, ok bool)

// NewHandler returns a Handler that replays the reports when the start page is first requested.
func NewHandler(env *httpx.Env, patchLine PatchLine) *Handler {
	h := &Handler{Env: env, patchLine: patchLine, course: places.Course(env.Places)}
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
