package reportview

import (
	"net/http"

	"interleave/engine"
	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
)

// share returns the Share menu of the page of s at href, with the answer as text if s has one. The text has links only
// if others can open them.
func (a reportAnswer) share(e *httpx.Env, r *http.Request, s *engine.Scenario, href string) page.ReportShare {
	share := page.ReportShare{Reach: e.LinkReach(r, s), Link: e.FullURL(r, href)}
	if a.Lines == nil {
		return share
	}
	url := ""
	if share.Alone == "" || e.PublicSite != nil {
		linked := e.About(a.Scenario)
		if a.onCheck != nil {
			linked = e.Check(a.Scenario.Default())
		}
		url = e.LinkForOthers(r, e.FullURL(r, linked))
	} else if report, ok := e.ReportRun(a.Scenario); ok {
		share.SavedPage = e.Beside(report, "export") + "&format=html"
	}
	share.Jira = a.Text(jiraMarkup(), url)
	share.Markdown = a.Text(markdownMarkup(), url)
	return share
}
