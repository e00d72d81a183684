// Package homeview has the pages that belong to no report: the start page, the list of
// walkthroughs, the help page, and the reference of links, commands and JSON.
package homeview

import (
	"net/http"
	"sync"

	"interleave/engine/address"
	"interleave/engine/report/assess"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/httpx"
	"interleave/web/internal/urls"
	"interleave/web/internal/warmup"
)

// Handler serves the start page and the list of walkthroughs.
type Handler struct {
	*httpx.Env
	// WarmUpTasks returns the tasks that prepare the page of a card's run. It must be set if Env.WarmUp is.
	WarmUpTasks func(address.Address) []warmup.Task

	searched assess.ResultLookup
	content  func() startContent
	course   []walkthrough.CoursePart
}

// NewHandler returns a Handler that replays the reports when the start page is first requested. searched has the results
// by which it judges their patches.
func NewHandler(env *httpx.Env, searched assess.ResultLookup) *Handler {
	h := &Handler{Env: env, searched: searched, course: urls.Course(env.URLs)}
	h.content = sync.OnceValue(h.newStartContent)
	return h
}

// HandleHome responds with the start page.
func (h *Handler) HandleHome(w http.ResponseWriter, r *http.Request) {
	sections := h.sections()
	f := h.Frame(pageTitle(sections), "pages.css")
	f.Here = h.PrintedURL(r, h.Path("/"))
	h.Render(w, r, http.StatusOK, h.startPage(f, sections))
	if h.WarmUp != nil {
		h.warmUpCards(sections)
	}
}

// warmUpCards has the pages of the cards prepared while the server is idle. It leaves out drafts, edited models and
// those of other modules. Their pages start background searches, which take long and yield to no request.
func (h *Handler) warmUpCards(sections []section) {
	var tasks []warmup.Task
	for _, s := range sections {
		for _, card := range s.cards {
			if card.hasRun && card.VerdictsAreCurrent {
				run, _ := urls.PictureRun(h.URLs, card.Scenario)
				tasks = append(tasks, h.WarmUpTasks(run)...)
			}
		}
	}
	h.WarmUp.Add("cards", tasks...)
}

// HandleWalkthroughs responds with the list of walkthroughs. A teacher also starts a class from this page.
func (h *Handler) HandleWalkthroughs(w http.ResponseWriter, r *http.Request) {
	h.Render(w, r, http.StatusOK, h.walkthroughsPage(h.Frame("Walkthroughs · Interleave", "pages.css")))
}
