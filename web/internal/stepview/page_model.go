package stepview

import (
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// buildModel fills the page of one run of a model.
func (p *Page) buildModel() {
	r := p.Run
	p.position = newPosition(r)
	p.buildBarAndNarrator()
	if !r.offers(withGuide) { // concealOutlook words the rest
		p.Headline = Headline{Text: modelStepHeadline(r)}
	} else {
		p.setModelHeadline()
		p.Headline.Endings, p.Why = p.narrator.singleRunEndings(), p.narrator.newWhyAnswer("")
		p.offerOrderInHeadline()
	}
	p.Query, p.Next = newQuery(r), newNextEvents(r, fillEventEffects)
	p.linkEventsToVotes()

	drawn, o := stageCopyAndOptions(r)
	addEventButtons(r, p.Next, &drawn, &o)
	p.Stage = singleStage(drawn.Render(o), p.legend(drawn.UsedSigns(o)))
	p.Tabs.add(p.whyTab(), p.valuesTab(), p.stepsTab(func(s *Steps) {
		s.effects, s.edits = newEffects(r), stepEditOptions(r)
	}), p.logTab())
}

// buildBarAndNarrator sets p's heading, top bar and narrator for one or two runs of a model.
func (p *Page) buildBarAndNarrator() {
	r := p.position.run
	s := r.addr.Scenario
	here := map[page.Section]string{page.SectionStep: "#board"}
	if r.places.HasWalk(s) {
		here[page.SectionWalk] = walkthroughURL(r)
	}
	leading := []page.Section{page.SectionCheck, page.SectionReport}
	if r.addr.Left.Name == "" && r.addr.Query() != "" && !r.hasLongAddress() { // a reader from a chapter returns to that chapter
		leading = append(leading, page.SectionWalk)
	}
	report := places.Report(r.places, r.setup, page.SectionStep, here).Leaving(page.Return{Href: r.places.Href(r.addr), Query: r.addr.Query()}, leading...)
	p.Heading, p.Bar = s.Title, newBar(p.Runs, p.position, report, s.Choosable())
	p.Bar.runName, p.narrator = runName(p.Run), newNarrator(p.position, p.Runs...)
}
