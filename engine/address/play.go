package address

import (
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/quote"
)

// Play holds the challenge of an address, /s/ID/challenge/NAME, and the help that the player has used, which is h
// in the query. The zero value means that the address is not in a challenge.
type Play struct {
	Name  string
	Hints int  // how many hints the player has taken
	None  bool // the player has answered that no schedule violates the property
}

// maxHints is the number of hints that a player can take.
const maxHints = 3

// Playing returns the address at which a challenge begins.
func Playing(s *engine.Scenario, c engine.ParsedChallenge) Address {
	a := Of(s, c.Setup, c.Events)
	a.Play.Name = c.Name
	return a
}

// From returns the same address for a reader who has come from a chapter.
func (a Address) From(left Chapter) Address {
	a.FromChapter = left
	return a
}

// Plays returns the challenge, if the address plays one.
func (a Address) Plays() (engine.ParsedChallenge, bool) {
	if a.Play.Name == "" {
		return engine.ParsedChallenge{}, false
	}
	return a.Scenario.Challenge(a.Play.Name)
}

// Having returns the same run with Play.Hints and Play.None set to the given values.
func (a Address) Having(hints int, none bool) Address {
	a.Play.Hints = hints
	a.Play.None = none
	return a.withoutStaleParts()
}

// State returns the address of the state alone, outside the challenge.
func (a Address) State() Address {
	a.Play = Play{}
	return a.withoutStaleParts()
}

// beginChallenge sets the setup and the schedule of the challenge. It returns an error if the link
// tries to choose something that the challenge fixes, such as a preset.
func (a *Address) beginChallenge(values map[string]string) error {
	c, ok := a.Scenario.Challenge(a.Play.Name)
	if !ok {
		sentence := a.Scenario.Issue + " has no challenge " + quote.Input(a.Play.Name) + ". Its page of challenges lists all."
		return &ParseError{Missing, sentence, a.Scenario}
	}
	a.Setup = c.Setup
	a.Schedule = c.Events
	for _, p := range partTable {
		if key := p.Key.Key; p.runs && values[key] != "" {
			return malformedLinkError(a.Scenario, "A challenge begins at its own start. Leave out %s.", key)
		}
	}
	switch {
	case c.Mends() && values["e"] != "":
		return malformedLinkError(a.Scenario, "In this challenge you choose versions, not events. Leave out e.")
	case !c.Mends() && values["v"] != "":
		return malformedLinkError(a.Scenario, "In this challenge you choose events, not versions. Leave out v.")
	case c.Number == 0 && c.Solution == "" && values["h"] != "":
		return malformedLinkError(a.Scenario, "This task has no hints. Leave out h.")
	}
	return nil
}

// checkEventsHaveButtons returns an error if the task of a walkthrough has no button for one of the
// events.
func (a *Address) checkEventsHaveButtons(events engine.Schedule) error {
	c, _ := a.Plays()
	for i := range events {
		if code := a.Scenario.Codes(events[i : i+1]); c.IsTask() && c.Button(code) < 0 {
			return malformedLinkError(a.Scenario, "This task has no button for the event %s. Leave it out of e.", code)
		}
	}
	return nil
}

// readHints reads h: the number of hints, followed by "n" if the player has answered that no schedule
// violates the property.
func (a *Address) readHints(h string) error {
	if a.Play.Name == "" {
		return nil
	}
	hints, none := strings.CutSuffix(h, "n")
	a.Play.None = none
	if hints == "" {
		return nil
	}
	n, err := strconv.Atoi(hints)
	if err != nil || n < 1 || n > maxHints {
		return malformedLinkError(a.Scenario, "h is the number of hints, from 1 to %d, not %s.", maxHints, quote.Input(h))
	}
	a.Play.Hints = n
	return nil
}

// formatHints returns the value of h.
func (p Play) formatHints() string {
	text := ""
	if p.Hints > 0 {
		text = strconv.Itoa(p.Hints)
	}
	if p.None {
		text += "n"
	}
	return text
}
