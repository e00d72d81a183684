package stepview

import (
	"slices"

	"interleave/engine/address"
	"interleave/engine/fix"
	"interleave/web/internal/page"
)

// concealOutlook removes from a page everything that tells where the next events lead. The tail, the guide, the
// outcomes and the effects of each event are already left out when the page is built: see hiddenByVote.
func (p *Page) concealOutlook() {
	prompt := newVerdict(fix.Question, "The vote is open: which event do you choose?")
	prompt.Mark = "" // "?" stands for an unknown result
	p.setHeadline(p.Headline.Text, prompt)
	p.Headline.walkthrough = ""
	p.Query = nil
	p.Preview = nil
	p.Timeline.fork = button{}
	p.Timeline.runLength = p.Timeline.last // so that no part of the timeline is dashed
	p.Tabs.all = slices.DeleteFunc(p.Tabs.all, func(t tab) bool { return t.id == "why" || t.id == "steps" })
	p.Tabs.open = p.valuesTab().id
}

// linkControlsToVotes makes Back and Next lead to the vote pages of the neighbouring steps of the whole run. So a
// teacher can reach a step without ever showing its ordinary page.
func (p *Page) linkControlsToVotes(whole *Run) {
	a := whole.addr
	voteOn := func(to address.Address) page.Link { return page.Link{Href: whole.places.Beside(to, "vote")} }
	if p.Bar.runName != "" {
		p.Bar.runName = runName(whole)
	}
	p.Timeline.back = stepControl{}
	p.Timeline.next = stepControl{}
	if a.Tail > 0 { // two runs, each in its own tail
		return
	}
	if a.Step > 0 {
		p.Timeline.back.link = voteOn(a.At(a.Step - 1))
	}
	if a.Step < len(a.Schedule) {
		p.Timeline.next.link = voteOn(a.At(a.Step + 1))
	}
}

// linkEventsToVotes makes each next event lead to the vote page of the resulting step, if a vote is open. It must be
// called before the stage is built, whose buttons copy the links.
func (p *Page) linkEventsToVotes() {
	whole := p.Run.votedRun
	if whole == nil {
		return
	}
	for i, e := range p.Next {
		p.Next[i].Link = page.Link{Href: p.Run.places.Beside(whole.Then(e.Event.Event), "vote")}
		if e.Second != nil {
			e.Second.Link = p.Next[i].Link
		}
	}
}
