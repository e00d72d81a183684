package reportview

import (
	"net/http"

	"interleave/engine/verdict/patch"
	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
)

// share returns the Share menu of the page at href, with the answer as a comment if there is one. The comment has links
// only if others can open them.
func (a reportAnswer) share(e *httpx.Env, r *http.Request, href, upgradeAdvice string) page.ReportShare {
	s := a.Scenario
	share := page.ReportShare{Reach: e.LinkReach(r, s), Link: e.FullURL(r, href)}
	if a.Standing == patch.Unchecked {
		return share
	}
	url := ""
	if share.Alone == "" || e.PublicSite != nil {
		url = e.LinkForOthers(r, e.FullURL(r, e.Check(s.Default())))
	} else if report, ok := e.ReportRun(s); ok {
		share.SavedPage = e.Beside(report, "export") + "&format=html"
	}
	share.Jira = comment{a, jiraMarkup(), url, upgradeAdvice}.String()
	share.Markdown = comment{a, markdownMarkup(), url, upgradeAdvice}.String()
	return share
}
