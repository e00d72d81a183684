package stepview

import (
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/challenge"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/web/internal/page"
)

// Challenge is what there is to find on the page of a state, and how the player stands.
type Challenge struct {
	engine.Posed
	challenge.Score
	run     *Run
	wayBack string // the address of the last step before a dead end; empty: the goal may still be reached
}

// buildChallenge fills the page of a challenge. Nothing on it tells the answer. The player chooses
// either events or versions.
func (p *Page) buildChallenge(posed engine.Posed) {
	u := p.Run
	u.searches, u.hidesAhead = searches{}, true
	p.Timeline = newTimeline(u) // without a forecast, so it has no tail and no landmarks
	u.lookAhead()
	c := &Challenge{Posed: posed, Score: challenge.Judge(posed, u.setup, u.trace, challenge.Taken{Hints: u.a.Play.Hints, None: u.a.Play.None}), run: u}
	if !c.Solved {
		if since, ok := challenge.DeadEnd(posed, u.trace, u.a.Step); ok {
			c.wayBack = u.places.Href(u.a.At(max(0, since-1)))
		}
	}
	p.Title, p.Heading = fmt.Sprintf("%s, challenge %d · Interleave", u.a.Scenario.Issue, c.Number), u.a.Scenario.Title
	p.Header, p.Menus = challengeHeader(p, c), templ.NopComponent
	p.Verdict = newVerdict(fix.Question, c.Goal)
	if p.Verdict.More = c.standing(); c.Solved {
		p.Verdict = newVerdict(fix.Good, c.solved())
		p.Verdict.More = c.best()
	}
	p.Announcement = page.Announcement(p.Verdict.Key, p.Verdict.More)
	p.Boards = u.boards(u.values(u.lastChanges()))

	drawn, o := u.controlledStage(nil)
	o.Hide = func(key string) bool {
		cell, _ := u.cellAfter(key)
		return u.foretells(cell)
	}
	p.Tabs = []tab{p.logTab(), p.valuesTab(), p.rulesTab()}
	if c.Mends() {
		o.Head = u.versionMenuOnly
	} else {
		can, cannot := u.trace.Next(u.a.Step)
		p.Next, p.cannot = u.events(can, u.describeBlind), cannot
		p.addEvents(u, &drawn, &o)
		p.Tabs = append(p.Tabs, p.eventsTab())
	}
	p.Tabs = append(p.Tabs, stepsTab(steps(p), u.did()))
	p.Body = templ.Join(drawn.Render(o), stage.Legend(), tabs(p))
}

// describeBlind says what choosing an event takes back, but not what it would do.
func (u *Run) describeBlind(e *Event, _ address.Address) {
	if ahead := u.trace.Len() - u.a.Step; ahead > 0 && !e.Ahead {
		e.Leaves = "takes " + sentences.Count(ahead, "step", "steps") + " back"
	}
	u.m.View(u.analysis.Peek(u.a.Step, e.Event.Event).State, nil) // a failure of the model is no secret
}

// foretells reports whether a cell would give away the result of an event in a challenge.
func (u *Run) foretells(c engine.Cell) bool { return u.hidesAhead && c.Ahead }

// standing is how the player stands, in words.
func (c *Challenge) standing() string {
	hints := ""
	if n := c.run.a.Play.Hints; n > 0 {
		hints = ", " + sentences.Count(n, "hint", "hints")
	}
	events := sentences.Count(c.run.trace.Len(), "event", "events")
	switch {
	case c.Mends() && c.Used == 0:
		return fmt.Sprintf("As it begins%s: %s.", hints, c.Why)
	case c.Mends():
		return fmt.Sprintf("%s changed%s: %s.", sentences.Count(c.Used, "component is", "components are"), hints, c.Why)
	case c.wayBack != "":
		return "The goal is out of reach: no order of events leads to it from here."
	case c.run.a.Play.None && !c.Solved:
		return fmt.Sprintf("There is a run that does it. %s so far%s.", events, hints)
	}
	return fmt.Sprintf("%s so far%s.", events, hints)
}

// solution is the address of a state to which a best answer leads; empty: there is none.
func (c *Challenge) solution() string {
	s := c.run.a.Scenario
	if c.Mends() {
		setup, err := s.Setup(c.Posed.Challenge.Setup + " " + c.Solution)
		if err != nil {
			return ""
		}
		return c.run.places.Href(address.Of(s, setup, c.Events))
	}
	events, unknown := s.Schedule(c.Solution)
	if c.Solution == "" || unknown != nil {
		return ""
	}
	return c.run.places.Href(address.Of(s, c.Setup, events))
}

// solved is what was reached, and with what.
func (c *Challenge) solved() string {
	text := "Right: nobody can"
	switch {
	case c.Mends():
		text = fmt.Sprintf("Solved with %s changed", sentences.Count(c.Used, "component", "components"))
	case c.Solution != "":
		text = fmt.Sprintf("Solved in %s", sentences.Count(c.Used, "event", "events"))
	}
	if hints := c.run.a.Play.Hints; hints > 0 {
		text += fmt.Sprintf(" and %s", sentences.Count(hints, "hint", "hints"))
	}
	return text + "."
}

// best compares a result with what a search has found.
func (c *Challenge) best() string {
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
