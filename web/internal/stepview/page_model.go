package stepview

import (
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// buildModel fills the page of one run of a model.
func (p *Page) buildModel() {
	u := p.Run
	u.isAskable = !u.addr.Compares()
	u.loadAccount()
	p.position = newPosition(u)
	p.buildModelBar()
	p.setHeadline(outcomeHeadline(u), p.narrator.outcomeVerdict())
	p.Headline.Endings, p.Why = p.narrator.singleRunEndings(), p.narrator.newWhyAnswer("")
	p.Headline.ways, p.Headline.outlook = suggestedButtons(u, p.position), newOutlookLine(u)
	p.Query, p.Next = newQuery(u), newNextEvents(u, describeEvent)

	drawn, o := stageWithControls(u)
	addEventButtons(u, p.Next, &drawn, &o)
	p.Stage = singleStage(drawn.Render(o), p.legend(drawn.UsedSigns(o)))
	p.Tabs.add(p.whyTab(), p.valuesTab(), p.stepsTab(func(s *Steps) {
		s.branches, s.effects, s.edits = newBranchList(u), newEffects(u), stepEditOptions(u)
	}), p.logTab())
}

// buildModelBar fills the heading and the bar for one or two runs of a model.
func (p *Page) buildModelBar() {
	u := p.position.run
	s := u.addr.Scenario
	here := map[page.Section]string{page.SectionStep: "#board"}
	if u.places.HasWalk(s) {
		here[page.SectionWalk] = walkthroughURL(u)
	}
	leading := []page.Section{page.SectionCheck, page.SectionReport}
	if u.addr.Left.Name == "" && u.addr.Query() != "" && !u.hasLongAddress() { // who comes from a chapter returns to its state
		leading = append(leading, page.SectionWalk)
	}
	report := places.Report(u.places, u.setup, page.SectionStep, here).Leaving(page.Return{Href: u.places.Href(u.addr), Query: u.addr.Query()}, leading...)
	p.Heading, p.Bar = s.Title, newBar(p.Runs, p.position, report, s.Choosable())
	p.Bar.runName, p.narrator = runName(p.Run), newNarrator(p.position, p.Runs...)
}
