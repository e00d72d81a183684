package stepview

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/challenge"
	"interleave/engine/sentences"
)

// Challenge is what there is to find on the page of a state, and how the player stands.
type Challenge struct {
	engine.Posed
	challenge.Score
}

// pose turns the page of a state into that of a challenge. Where versions are chosen there
// are no events.
func (p *Page) pose(c engine.Posed) {
	p.Challenge = &Challenge{c, challenge.Judge(c, p.setup, p.trace, challenge.Taken{Hints: p.a.Play.Hints, None: p.a.Play.None})}
	p.Verdict = Verdict{Tone: "asks", Mark: "?", Key: c.Goal, More: p.standing(), Step: -1}
	if p.Challenge.Solved {
		p.Verdict = Verdict{Tone: "ok", Mark: "✓", Key: p.solved(), More: p.best(), Step: -1}
	}
	if c.Mends() {
		p.Next, p.cannot = nil, nil
	}
}

// foretells reports whether a cell would give away the result of an event in a challenge.
func (u *Run) foretells(c engine.Cell) bool { return u.a.Play.Name != "" && c.Ahead }

// standing is how the player stands, in words.
func (p Page) standing() string {
	c, hints := p.Challenge, ""
	if n := p.a.Play.Hints; n > 0 {
		hints = ", " + sentences.Count(n, "hint", "hints")
	}
	events := sentences.Count(p.trace.Len(), "event", "events")
	switch {
	case c.Mends() && c.Used == 0:
		return fmt.Sprintf("As it begins%s: %s.", hints, c.Why)
	case c.Mends():
		return fmt.Sprintf("%s changed%s: %s.", sentences.Count(c.Used, "component is", "components are"), hints, c.Why)
	case p.a.Play.None && !c.Solved:
		return fmt.Sprintf("There is a run that does it. %s so far%s.", events, hints)
	}
	return fmt.Sprintf("%s so far%s.", events, hints)
}

// solution is the address of a state to which a best answer leads; empty: there is none.
func (p Page) solution() string {
	s, c := p.a.Scenario, p.Challenge
	if c.Mends() {
		setup, err := s.Setup(c.Posed.Challenge.Setup + " " + c.Solution)
		if err != nil {
			return ""
		}
		return p.places.Href(address.Of(s, setup, c.Events))
	}
	events, unknown := s.Schedule(c.Solution)
	if c.Solution == "" || unknown != nil {
		return ""
	}
	return p.places.Href(address.Of(s, c.Setup, events))
}

// solved is what was reached, and with what.
func (p Page) solved() string {
	text, c := "Right: nobody can", p.Challenge
	switch {
	case c.Mends():
		text = fmt.Sprintf("Solved with %s changed", sentences.Count(c.Used, "component", "components"))
	case c.Solution != "":
		text = fmt.Sprintf("Solved in %s", sentences.Count(c.Used, "event", "events"))
	}
	if hints := p.a.Play.Hints; hints > 0 {
		text += fmt.Sprintf(" and %s", sentences.Count(hints, "hint", "hints"))
	}
	return text + "."
}

// best compares a result with what a search has found.
func (p Page) best() string {
	c, extra := p.Challenge, ""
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
