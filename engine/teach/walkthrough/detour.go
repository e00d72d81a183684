package walkthrough

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/quote"
	"interleave/engine/story"
)

// detourPrefix begins a line that describes a [Detour].
const detourPrefix = "~ "

// RivalKey stands in a link, in place of an answer's key, when the reader has chosen the other order of events.
const RivalKey = "rival"

// partialPrefix begins the key of a detour that flips only some of a move's patch switches.
const partialPrefix = "only"

// IsDetourKey reports whether the answer of an address stands for a detour, and not for a choice.
func IsDetourKey(key string) bool { return key == RivalKey || strings.HasPrefix(key, partialPrefix) }

// mostFlipped is the largest number of components for which the reader can flip each patch switch separately. It
// is limited because every combination of the switches is played.
const mostFlipped = 4

// A Detour is an alternative to a move, which the reader can try and take back: another order of
// events (a rival), or a flip of only some of the switches.
type Detour struct {
	NarratedState        // its last state, and the text about that state; a flip may have no text
	Key           string // names it in an address, in place of an answer
	From          int    // the step at which it leaves the run of the chapter
	Ending        Ending
	Label         string   // of a rival: the order in a few words, with marks
	Leads         bool     // of a rival: it is offered before the move
	Components    []string // of a flip: those that have the new version
}

// Detour returns the detour that a key names, or nil. The move may be nil.
func (m *Move) Detour(key string) *Detour {
	if m == nil {
		return nil
	}
	if i := slices.IndexFunc(m.Detours, func(d Detour) bool { return d.Key == key }); i >= 0 {
		return &m.Detours[i]
	}
	return nil
}

// Rival returns the other order that the reader may choose, or nil. The move may be nil.
func (m *Move) Rival() *Detour { return m.Detour(RivalKey) }

// Components returns the keys of the components on which the reader makes the move.
func (m *Move) Components() []string {
	if !m.IsFlip() {
		return []string{m.Event.Component}
	}
	var keys []string
	for _, sw := range m.Switches {
		if !slices.Contains(keys, sw.Component) {
			keys = append(keys, sw.Component)
		}
	}
	return keys
}

// detourLines returns the lines of a block that describe detours, without their prefix.
func detourLines(b story.Block) (lines []string) {
	for line := range strings.Lines(b.Text) {
		if rest, ok := strings.CutPrefix(line, detourPrefix); ok {
			lines = append(lines, strings.TrimSpace(rest))
		}
	}
	return lines
}

// offersRivalOrder reports whether a block offers another order of events, in a line with a label,
// events and a sentence.
func offersRivalOrder(b story.Block) bool {
	return slices.ContainsFunc(detourLines(b), func(line string) bool { return strings.Count(line, " | ") >= 2 })
}

// playDetours plays the alternatives to the move m of block b, and returns them. before is the
// state in which the reader chooses.
func playDetours(m *Move, b story.Block, before NarratedState) ([]Detour, error) {
	lines := detourLines(b)
	switch {
	case m.IsFlip():
		return playPartialPatches(m, lines, before)
	case len(lines) == 0:
		return nil, nil
	case len(lines) > 1:
		return nil, errors.New("a move has one rival: remove the others")
	}
	d, err := playRivalOrder(m, lines[0], before)
	d.Leads = strings.Index("\n"+b.Text, "\n"+detourPrefix) < strings.Index("\n"+b.Text, "\n"+movePrefix)
	return []Detour{d}, err
}

// playRivalOrder parses a line "label | events | sentence" and plays its events. The sentence describes the state
// after them, where the detour ends. It is an error if that run or its tail causes a failure.
func playRivalOrder(m *Move, line string, before NarratedState) (Detour, error) {
	fields := strings.SplitN(line, " | ", 3)
	if len(fields) < 3 || slices.Contains(fields, "") {
		return Detour{}, errors.New(`write a rival as "~ its label | its events | a sentence on how it ends"`)
	}
	at := before.Address
	events, unknown := at.Scenario.Schedule(fields[1])
	if len(unknown) > 0 || len(events) == 0 {
		return Detour{}, fmt.Errorf("%s has no event %s", at.Scenario.ID, quote.Input(append(unknown, fields[1])[0]))
	}
	if events[0] == m.Event.Event {
		return Detour{}, fmt.Errorf("the rival begins with %s, as the move does: write another order", m.Event.Code)
	}
	d := Detour{Key: RivalKey, From: at.Step, Label: fields[0]}
	schedule := slices.Concat(at.Schedule[:at.Step], events)
	_, d.Ending = playToEnd(at.Setup, schedule)
	d.NarratedState = NewPart(address.Of(at.Scenario, at.Setup, schedule), fields[2])
	for n := d.From + 1; n <= d.Address.Step; n++ {
		if s := d.trace.Steps[n]; !s.Happened() {
			return d, fmt.Errorf("the event %s of the rival cannot happen: %s", d.trace.Event(n).Code, s.Reason)
		}
	}
	if !d.Ending.IsHarmless() {
		return d, fmt.Errorf("the rival must be harmless, but the model says: %s", d.Ending.Says)
	}
	return d, nil
}

// playPartialPatches plays each combination of a flip's switches, except none and all. A line
// "components | sentence" gives the text for one combination.
func playPartialPatches(m *Move, lines []string, before NarratedState) ([]Detour, error) {
	var all []Detour
	keys := m.Components()
	for set := 1; len(keys) <= mostFlipped && set < 1<<len(keys)-1; set++ {
		d := Detour{From: m.At.Step}
		for i, key := range keys {
			if set&(1<<i) != 0 {
				d.Components = append(d.Components, key)
			}
		}
		setup, err := before.Address.Setup.With(m.assignmentsForComponents(d.Components)...)
		if err != nil {
			continue // the scenario has no such setup, so these switches go together
		}
		d.Key = partialPrefix + shortHash(strings.Join(d.Components, " "))
		d.NarratedState, d.Ending = playToEnd(setup, m.At.Schedule[:m.At.Step])
		all = append(all, d)
	}
	for _, line := range lines {
		names, text, _ := strings.Cut(line, " | ")
		i := slices.IndexFunc(all, func(d Detour) bool { return slices.Equal(d.Components, strings.Fields(names)) })
		if i < 0 || text == "" {
			return nil, fmt.Errorf(`write "~ components | a sentence" with some but not all of: %s`, strings.Join(keys, " "))
		}
		all[i].Text = text
	}
	return all, nil
}

// assignmentsForComponents returns the choices that a flip makes for the switches of the given
// components.
func (m *Move) assignmentsForComponents(components []string) (all []engine.Assignment) {
	for _, sw := range m.Switches {
		if slices.Contains(components, sw.Component) {
			all = append(all, engine.Assignment{Key: sw.Key, Choice: m.At.Setup.Get(sw.Key)})
		}
	}
	return all
}
