package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/walk"
	"interleave/store"
)

// parseLink reads a link of any page about a state. People have it in quotes,
// wrapped, encoded, as a short link, or as a line of viz.
func (p *program) parseLink(text string) (given, error) {
	if len(text) > address.MaxPasted {
		return given{}, fmt.Errorf("this has %d characters, and a link has at most %d: give a shorter one", len(text), address.MaxLength)
	}
	l, ok := address.Paste(p.scenarios, text)
	if !ok {
		return given{}, fmt.Errorf("there is no link in %.40q: one has /s/REPORT in it, or /l/CODE", text)
	}
	if code, short := strings.CutPrefix(l.Path, "/l/"); short {
		long, err := longLink(code)
		if err != nil {
			return given{}, err
		}
		l.Path, l.Query, _ = strings.Cut(long, "?")
	}
	if strings.HasPrefix(l.Path, "/room/") {
		return given{}, errors.New("this is the link of a class, whose step only its server knows: open it in a browser, and copy the link of the state there")
	}
	id, page, _ := strings.Cut(strings.TrimPrefix(l.Path, "/s/"), "/")
	if _, err := p.scenario(id); err != nil {
		return given{}, err
	}
	var at address.Address
	var err error
	if strings.HasPrefix(page, "walk/") {
		at, err = p.chapter(l)
	} else {
		at, err = l.State(p.scenarios)
	}
	if err != nil {
		return given{}, inLink(err)
	}
	if at.Unknown != nil {
		return given{}, unknownEvent(at.Scenario, at.Unknown[0])
	}
	if at.Play.Name != "" {
		at = at.State() // a terminal shows states
	}
	view := engine.Replay(at.Setup.Machine(), at.Schedule[:at.Step]).View(at.Step)
	notes := slices.Concat([]string{address.TakenOff(l.Taken)}, at.LeftOut(), at.Notes, []string{at.Lost}, at.Staleness(view))
	return given{at, slices.DeleteFunc(notes, func(note string) bool { return note == "" })}, nil
}

// chapter returns the state that a chapter of a walkthrough shows.
func (p *program) chapter(l address.Pasted) (at address.Address, err error) {
	c, err := address.ParseChapter(p.scenarios, l.Path, l.Query)
	if err != nil {
		return at, err
	}
	if !walk.Has(c.Scenario) {
		return at, fmt.Errorf("%s has no walkthrough", c.Scenario.ID)
	}
	whole, err := walk.Read(c.Scenario)
	if err != nil {
		return at, err
	}
	i, _ := walk.Find(whole.Abouts(), c)
	if i < 0 {
		return at, fmt.Errorf("the walkthrough of %s has no chapter %s: viz list %s prints them", c.Scenario.ID, engine.Quote(c.Name), c.Scenario.ID)
	}
	return whole.Chapters[i].First().At, nil
}

// longLink looks a short link up in the store of this user. A server may have it open.
func longLink(code string) (string, error) {
	dir, err := folder("")
	if err != nil {
		return "", err
	}
	l, err := store.Look(dir, code)
	if errors.Is(err, store.ErrMalformed) {
		return "", fmt.Errorf("the short link %.40q cannot be one: copy all of it", code)
	}
	if err != nil {
		return "", fmt.Errorf("the short link %.40q: %w: open it in a browser and take the long link", code, err)
	}
	return l.Address, nil
}

// inLink rewrites a sentence about an address as an error of a command.
func inLink(err error) error {
	var fault *address.Fault
	if !errors.As(err, &fault) {
		return err
	}
	first, size := utf8.DecodeRuneInString(fault.Sentence)
	return fmt.Errorf("in the link, %c%s", unicode.ToLower(first), strings.TrimSuffix(fault.Sentence[size:], "."))
}
