package stepview

import (
	"github.com/a-h/templ"

	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// buildModel fills the page of one run of a model.
func (p *Page) buildModel() {
	u := p.Run
	p.frameModel()
	p.Presents, p.Searches = true, true
	u.lookAhead()
	p.owe(u.forecast)
	p.Timeline, p.Headline = newTimeline(u), u.outcomeHeadline()
	p.setVerdict(p.outcomeVerdict())
	p.Endings, p.Versions, p.Why = p.modelEndings(), p.versionEndings(), p.answerWhy("")
	p.offerQuery()
	p.listEvents()
	p.Boards = u.boards(u.values(u.lastChanges()))

	drawn, o := u.controlledStage(u.versionControls)
	p.addEvents(u, &drawn, &o)
	o.Attrs = u.askAttrs
	p.Body = templ.Join(drawn.Render(o), p.legend(), tabs(p))
	p.Tabs = []tab{{"why", "Why?", whyTab(p)}, p.logTab(), p.valuesTab(), p.rulesTab(), p.eventsTab(),
		stepsTab(steps(p), u.branches(), u.did(), u.changedStep())}
	p.addQueryTab()
}

// frameModel fills what stands around one or two runs of a model.
func (p *Page) frameModel() {
	s := p.a.Scenario
	here := map[page.Section]string{page.SectionStep: "#board"}
	if p.places.HasWalk(s) {
		here[page.SectionWalk] = p.walkthrough()
	}
	p.Heading, p.Report = s.Title, places.Report(p.places, p.setup, page.SectionStep, here)
	p.Header, p.Menus, p.CanPlay = header(p), p.menus(), true
	p.Settings, p.Presets = s.Choosable(), true
	p.Report = p.Report.Leaving(page.Return{Href: p.places.Href(p.a), Query: p.a.Query()})
}

// setVerdict sets the line under the headline, with the tone and the announcement that follow from it.
func (p *Page) setVerdict(v Verdict) {
	p.Verdict, p.Tone, p.Announcement = v, v.Tone, p.announceStep(v)
}

// lastChanges returns, by cell, the step that last changed it.
func (u *Run) lastChanges() map[string]int {
	return u.replays.LastChanges(u.setup, u.a.Schedule, u.a.Step)
}
