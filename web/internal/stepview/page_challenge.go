package stepview

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/challenge"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// Challenge holds the task of a challenge page and the player's progress.
type Challenge struct {
	engine.Posed
	challenge.Score
	taken  address.Play // the hints and wrong answers
	events int          // the length of the player's run

	issue, resultKey string // under which the browser keeps the result
	count            int    // how many challenges the report has
	urls             challengeURLs
}

// challengeURLs are where the page of a challenge leads. An empty one is not offered.
type challengeURLs struct {
	all, next, again string
	stepPage         string
	solution         string // a state to which a best answer leads
	wayBack          string // the last step before a dead end
	hint, nobody     string
	outlook          string // the step page, which looks ahead; it is the hint after the last one

	// A lesson ends with two challenges: to cause the bug, and to try that with the patch.
	patchedRun, patchChallenge, nextLesson string
}

func newChallenge(u *Run, posed engine.Posed) *Challenge {
	s, taken, href := u.addr.Scenario, u.addr.Play, u.places.Href
	c := &Challenge{Posed: posed, Score: challenge.Judge(posed, u.setup, u.trace, challenge.Taken{Hints: taken.Hints, None: taken.None}),
		taken: taken, events: u.trace.Len(), issue: s.Issue, resultKey: s.ID + "/" + posed.Name, count: len(s.Challenges)}
	c.urls = challengeURLs{all: u.places.Challenges(s), again: challengeStartURL(u.places, s, posed.Challenge), stepPage: href(u.addr.State())}
	if c.Number < c.count {
		c.urls.next = challengeStartURL(u.places, s, s.Challenges[c.Number])
	}
	if c.Solved {
		c.urls.solution = c.solutionURL(u)
		c.addFollowUpLinks(u)
		return c
	}
	if since, ok := challenge.DeadEnd(posed, u.trace, u.addr.Step); ok {
		c.urls.wayBack = href(u.addr.At(max(0, since-1)))
	}
	if taken.Hints < challenge.Hints {
		c.urls.hint = href(u.addr.Having(taken.Hints+1, taken.None))
	} else if !c.Mends() {
		c.urls.outlook = c.urls.stepPage
	}
	if !c.Mends() && !taken.None {
		c.urls.nobody = href(u.addr.Having(taken.Hints, true))
	}
	return c
}

// addFollowUpLinks sets the links to what follows a solved challenge in its lesson.
func (c *Challenge) addFollowUpLinks(u *Run) {
	s := u.addr.Scenario
	bug, _ := places.BugChallenge(s)
	patch, hasPatch := places.PatchChallenge(s)
	switch {
	case c.Name == bug.Name && hasPatch:
		c.urls.patchChallenge = challengeStartURL(u.places, s, patch.Challenge)
		c.urls.patchedRun = u.places.Href(address.Of(s, patch.Setup, u.addr.Schedule))
	case c.Name == bug.Name, c.Name == patch.Name:
		c.urls.nextLesson = places.NextLesson(u.places, s)
	}
}

// buildChallenge fills the page of a challenge. Nothing on it tells the answer. The player chooses
// either events or versions.
func (p *Page) buildChallenge(posed engine.Posed) {
	u := p.Run
	u.searches, u.hidesAhead = searchResults{}, true
	u.loadAccount()
	c := newChallenge(u, posed)
	p.Challenge, p.position = c, newPosition(u)
	p.Title, p.Heading = fmt.Sprintf("%s, challenge %d · Interleave", u.addr.Scenario.Issue, c.Number), u.addr.Scenario.Title
	v := newVerdict(fix.Question, c.Goal)
	if v.More = c.progressMessage(); c.Solved {
		v = newVerdict(fix.Good, c.solvedMessage())
		v.More = c.bestScoreMessage()
	}
	p.Headline.Verdict, p.Announcement = v, page.Announcement(v.Key, v.More)

	drawn, o := stageWithControls(u)
	o.Hide = func(key string) bool {
		cell, _ := u.cellAfter(key)
		return u.isSpoiler(cell)
	}
	if !c.Mends() {
		o.Head, p.Next = nil, newNextEvents(u, describeChallengeEvent)
		addEventButtons(u, p.Next, &drawn, &o)
	}
	p.Tabs.add(p.rulesTab(), p.valuesTab(), p.stepsTab(func(s *Steps) { s.effects = newEffects(u) }), p.logTab())
	p.Tabs.open = "log"
	p.Stage = singleStage(drawn.Render(o), p.legend(drawn.UsedSigns(o)))
}

// describeChallengeEvent adds how many steps an event takes back, but not what it would do.
func describeChallengeEvent(u *Run, e *Event, _ address.Address) {
	if ahead := u.trace.Len() - u.addr.Step; ahead > 0 && !e.Ahead {
		e.Leaves = "takes " + sentences.Count(ahead, "step", "steps") + " back"
	}
	u.machine.View(u.analysis.Peek(u.addr.Step, e.Event.Event).State, nil) // a failure of the model is no secret
}

// isSpoiler reports whether a cell would give away the result of an event in a challenge.
func (u *Run) isSpoiler(c engine.Cell) bool { return u.hidesAhead && c.Ahead }

// progressMessage returns the player's progress in words.
func (c *Challenge) progressMessage() string {
	hints := ""
	if n := c.taken.Hints; n > 0 {
		hints = ", " + sentences.Count(n, "hint", "hints")
	}
	events := sentences.Count(c.events, "event", "events")
	switch {
	case c.Mends() && c.Used == 0:
		return fmt.Sprintf("As it begins%s: %s.", hints, c.Why)
	case c.Mends():
		return fmt.Sprintf("%s changed%s: %s.", sentences.Count(c.Used, "component is", "components are"), hints, c.Why)
	case c.urls.wayBack != "":
		return "The goal is out of reach: no order of events leads to it from here."
	case c.taken.None && !c.Solved:
		return fmt.Sprintf("There is a run that does it. %s so far%s.", events, hints)
	}
	return fmt.Sprintf("%s so far%s.", events, hints)
}

// solutionURL returns the address of a state to which a best answer leads; empty: there is none.
func (c *Challenge) solutionURL(u *Run) string {
	s := u.addr.Scenario
	if c.Mends() {
		setup, err := s.Setup(c.Posed.Challenge.Setup + " " + c.Solution)
		if err != nil {
			return ""
		}
		return u.places.Href(address.Of(s, setup, c.Events))
	}
	events, unknown := s.Schedule(c.Solution)
	if c.Solution == "" || unknown != nil {
		return ""
	}
	return u.places.Href(address.Of(s, c.Setup, events))
}

// solvedMessage returns the message for a solved challenge, with the events and hints that were
// used.
func (c *Challenge) solvedMessage() string {
	text := "Right: nobody can"
	switch {
	case c.Mends():
		text = fmt.Sprintf("Solved with %s changed", sentences.Count(c.Used, "component", "components"))
	case c.Solution != "":
		text = fmt.Sprintf("Solved in %s", sentences.Count(c.Used, "event", "events"))
	}
	if hints := c.taken.Hints; hints > 0 {
		text += fmt.Sprintf(" and %s", sentences.Count(hints, "hint", "hints"))
	}
	return text + "."
}

// bestScoreMessage returns a message that compares the player's result with the best possible one.
func (c *Challenge) bestScoreMessage() string {
	extra := ""
	if c.Cost > 0 {
		extra = fmt.Sprintf(" With %d for hints and wrong answers this counts as %d.", c.Cost, c.Total())
	}
	switch {
	case c.Solution == "":
		return "All runs were checked, and none does it."
	case c.Mends() && c.Used == c.Best:
		return "Fewer are not enough. Every version was tried on every component." + extra
	case c.Mends():
		return fmt.Sprintf("%s enough.", sentences.Count(c.Best, "component is", "components are")) + extra
	case c.Used == c.Best:
		return "No run is shorter. All were checked." + extra
	}
	return fmt.Sprintf("The shortest has %s.", sentences.Count(c.Best, "event", "events")) + extra
}
