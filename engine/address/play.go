package address

import (
	"strconv"
	"strings"

	"interleave/engine"
)

// Play is the challenge that an address plays, /s/ID/challenge/NAME, and what the player
// has used: h in the query. The zero value: it is the address of a state.
type Play struct {
	Name  string
	Hints int  // that were taken
	None  bool // it was said that no schedule does it
}

// mostHints is how many hints an address can have taken.
const mostHints = 3

// Playing is the beginning of a challenge.
func Playing(s *engine.Scenario, c engine.Posed) Address {
	a := Of(s, c.Setup, c.Events)
	a.Play.Name = c.Name
	return a
}

// Plays is the challenge, if the address plays one.
func (a Address) Plays() (engine.Posed, bool) {
	if a.Play.Name == "" {
		return engine.Posed{}, false
	}
	return a.Scenario.Challenge(a.Play.Name)
}

// Having is the same run with other things used.
func (a Address) Having(hints int, none bool) Address {
	a.Play.Hints, a.Play.None = hints, none
	return a.plain()
}

// State is the address of the state alone, outside the challenge.
func (a Address) State() Address {
	a.Play = Play{}
	return a.plain()
}

// pose begins the challenge. It refuses parts of the address that the challenge settles.
func (a *Address) pose(values map[string]string) error {
	c, ok := a.Scenario.Challenge(a.Play.Name)
	if !ok {
		return &Fault{Missing, a.Scenario.Issue + " has no challenge " + engine.Quote(a.Play.Name) + ". Its page of challenges lists all.", a.Scenario}
	}
	a.Setup, a.Schedule = c.Setup, c.Events
	for _, p := range table {
		if key := p.Key.Key; p.runs && values[key] != "" {
			return malformed(a.Scenario, "A challenge begins at its own start. Leave out %s.", key)
		}
	}
	switch {
	case c.Mends() && values["e"] != "":
		return malformed(a.Scenario, "In this challenge you choose versions, not events. Leave out e.")
	case !c.Mends() && values["v"] != "":
		return malformed(a.Scenario, "In this challenge you choose events, not versions. Leave out v.")
	}
	return nil
}

// checkButtons refuses an event that the task of a lesson does not offer.
func (a *Address) checkButtons(events engine.Schedule) error {
	c, _ := a.Plays()
	for i := range events {
		if code := a.Scenario.Codes(events[i : i+1]); c.IsTask() && c.Button(code) < 0 {
			return malformed(a.Scenario, "This task has no button for the event %s. Leave it out of e.", code)
		}
	}
	return nil
}

// readUsed reads h: how many hints, and n where it was said that no schedule does it.
func (a *Address) readUsed(h string) error {
	if a.Play.Name == "" {
		return nil
	}
	hints, none := strings.CutSuffix(h, "n")
	a.Play.None = none
	if hints == "" {
		return nil
	}
	n, err := strconv.Atoi(hints)
	if err != nil || n < 1 || n > mostHints {
		return malformed(a.Scenario, "h is the number of hints, from 1 to %d, not %s.", mostHints, engine.Quote(h))
	}
	a.Play.Hints = n
	return nil
}

// used prints h.
func (p Play) used() string {
	text := ""
	if p.Hints > 0 {
		text = strconv.Itoa(p.Hints)
	}
	if p.None {
		text += "n"
	}
	return text
}
