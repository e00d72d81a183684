package reportview

import (
	"net/http"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/web/internal/httpx"
	"interleave/web/internal/searches"
)

// AboutHandler serves the page of a report.
type AboutHandler struct {
	*httpx.Env
	Pool     *searches.Pool
	Snapshot func(*engine.Scenario) *searches.Snapshot // is called once for each page
	Answers  *Answers

	severities searches.ReportCache[severity]
	pictures   searches.ReportCache[failurePicture]
}

// AboutPage returns the handler of the page. It shows the claims with their results so far.
func (h *AboutHandler) AboutPage() http.HandlerFunc {
	about := func(r *http.Request, sc *engine.Scenario) aboutView {
		rows, more := h.Pool.Claims(sc)
		v := aboutView{
			Frame: h.Frame(sc.Issue+": "+sc.Title+" · Interleave", "pages.css"),
			URLs:  h.URLs, Scenario: sc, Answer: h.Answers.of(sc, h.Snapshot(sc)), Rows: rows, More: more,
			failure: h.pictures.Get(sc, func(sc *engine.Scenario) failurePicture { return drawFailure(h.URLs, h.PanicLog, sc) }),
		}
		v.severity = plainSeverity(sc)
		h.PanicLog.CatchPanic(sc, func() { v.severity = h.severities.Get(sc, newSeverity) })
		v.Share = v.Answer.share(h.Env, r, h.About(sc), "")
		v.Here = h.PrintedURL(r, h.About(sc))
		return v
	}
	return httpx.PageHandler(h.Env, httpx.Page[*engine.Scenario]{
		Parse: func(r *http.Request) (*engine.Scenario, error) {
			a, err := h.ParseAddress(r, "")
			return a.Scenario, err
		},
		Canonical: h.About,
		LeadsBack: true,
		Document:  func(r *http.Request, sc *engine.Scenario) templ.Component { return about(r, sc).Document() },
		Fragment:  func(r *http.Request, sc *engine.Scenario) templ.Component { return about(r, sc).Fragment() },
	})
}
