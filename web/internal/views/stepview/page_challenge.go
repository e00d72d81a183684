package stepview

import (
	"fmt"

	"interleave/engine/sentences"
	"interleave/web/internal/steprun"
	"interleave/web/internal/views/stepview/board"
	"interleave/web/internal/views/stepview/challenges"
	"interleave/web/internal/views/stepview/headline"
	"interleave/web/internal/views/stepview/sidepanel"
)

// buildChallenge fills the page of a challenge, without anything that reveals the answer.
func (p *Page) buildChallenge() {
	r := p.Run
	p.Challenge = challenges.New(r, r.Challenge())
	p.Challenge.Versions = board.VersionButtons(r)
	p.position = steprun.NewPosition(r)
	p.Title = fmt.Sprintf("%s, %s · Interleave", r.Addr().Scenario.Issue, sentences.Uncapitalize(p.Challenge.BarTitle()))
	p.Headline = headline.New(p.Runs, p.position, p.Challenge.Facts())
	p.Next = board.PossibleEvents(p.Runs)
	p.Board = board.OfChallenge(r, p.position, p.Next)
	p.Tabs = sidepanel.ChallengeTabs(r, p.position)
}
