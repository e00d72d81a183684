package address

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/quote"
	"interleave/engine/traceinfo"
)

// ParseError says why an address cannot be read. Its text is one sentence that says what to change.
type ParseError struct {
	Kind     Kind
	Sentence string
	// Scenario is the one that the address is about, when that much was read.
	Scenario *engine.Scenario
}

// Kind classifies a [ParseError], so that a server can choose an HTTP status for it.
type Kind int

// The kinds of fault.
const (
	Malformed Kind = iota // 400
	Missing               // 404: there is no such scenario
	TooLong               // 414
)

func (f *ParseError) Error() string { return f.Sentence }

func malformedLinkError(s *engine.Scenario, format string, args ...any) *ParseError {
	return &ParseError{Malformed, fmt.Sprintf(format, args...), s}
}

// Parse reads a path and a query, with any spelling of them: long names of
// events, percent-encoding, another order. The error is a *Fault. An unknown
// event is no error: it ends the schedule and stands in Unknown.
//
// An older link to an opened file gets the choice of processes that gives its digest, if one is found.
func Parse(all []*engine.Scenario, path, query string) (Address, error) {
	if length := len(path) + 1 + len(query); length > MaxLength {
		sentence := fmt.Sprintf("This link has %d characters. The limit is %d. Start a shorter run.", length, MaxLength)
		return Address{}, &ParseError{TooLong, sentence, nil}
	}
	id, play, _ := strings.Cut(strings.TrimSuffix(strings.TrimPrefix(path, "/s/"), "/"), "/challenge/")
	s := engine.Find(all, strings.ToLower(id))
	if s == nil {
		return Address{}, &ParseError{Missing, fmt.Sprintf("There is no report %s. The start page lists all reports.", quote.Input(id)), nil}
	}
	q, err := parseQuery(s, query)
	if err != nil {
		return Address{}, err
	}
	a, err := addressFromQueryValues(s, play, q.values)
	a.Foreign = q.foreign
	a.Newer = q.newer
	if a, err = a.checkForMissingEnd(q, err); err != nil {
		return a, err
	}
	return a.withLinkedProcesses(), nil
}

// addressFromQueryValues builds an address from the values of its query. play names the challenge,
// or is empty.
func addressFromQueryValues(s *engine.Scenario, play string, values map[string]string) (Address, error) {
	a := Address{Scenario: s, Setup: s.Default(), Play: Play{Name: play}}
	begin := func() error { return a.readPreset(values[presetKey]) }
	if play != "" {
		begin = func() error { return a.beginChallenge(values) }
	}
	if err := begin(); err != nil {
		return a, err
	}
	for _, p := range partTable {
		if p.read == nil || p.Key.Key == presetKey {
			continue
		}
		if err := p.read(&a, values[p.Key.Key]); err != nil {
			return a, err
		}
	}
	return a, nil
}

// readPreset reads p, the preset with which the setup and the schedule begin.
func (a *Address) readPreset(p string) error {
	if p == "" {
		return nil
	}
	setup, events, err := a.Scenario.Preset(p)
	if err != nil {
		return malformedLinkError(a.Scenario, "This report has no run called %s.", quote.Input(p))
	}
	a.Preset = p
	a.Setup = setup
	a.Schedule = events
	return nil
}

// readEvents reads e, which goes on from the preset or the challenge. Without any events the
// address shows the scenario's own run.
func (a *Address) readEvents(e string) error {
	after, unknown := a.Scenario.Schedule(e)
	a.Schedule = append(slices.Clip(a.Schedule), after...)
	a.Unknown = unknown
	if n := len(a.Schedule) + len(unknown); n == 0 {
		a.Schedule = a.Scenario.Run
	} else if n > MaxEvents {
		return tooManyEventsFault(n, a.Scenario)
	}
	return a.checkEventsHaveButtons(after)
}

func tooManyEventsFault(events int, s *engine.Scenario) *ParseError {
	return &ParseError{TooLong, fmt.Sprintf("This run has %d events. The limit is %d.", events, MaxEvents), s}
}

// readSetup applies v, which has the form key.choice.key.choice, to the setup.
func (a *Address) readSetup(v string) error {
	if v == "" {
		return nil
	}
	setup, err := a.applyChoices("v", a.Setup, v)
	a.Setup = setup
	return err
}

// applyChoices returns base with the choices of a part of the address. The error names that part.
func (a *Address) applyChoices(part string, base engine.Setup, choices string) (engine.Setup, error) {
	words := strings.Split(choices, ".")
	if len(words)%2 == 1 {
		last := quote.Input(words[len(words)-1])
		return base, malformedLinkError(a.Scenario, "In %s each key needs a choice, as in om1.wait. %s has none.", part, last)
	}
	var pairs []engine.Assignment
	for i := 0; i < len(words); i += 2 {
		pair := engine.Assignment{Key: words[i], Choice: words[i+1]}
		if traceinfo.Of(a.Scenario).Reread {
			if _, err := base.With(pair); err != nil {
				continue // the earlier reading of the file had other variables
			}
		}
		pairs = append(pairs, pair)
	}
	setup, err := base.With(pairs...)
	if err != nil {
		return base, malformedLinkError(a.Scenario, "The settings in %s cannot be read: %s.", part, err)
	}
	return setup, nil
}

// readStep reads k, the step to show. The schedule ends at the first unknown event, so k may lie beyond its end.
// The last known step is then shown.
func (a *Address) readStep(k string) error {
	a.Step = len(a.Schedule)
	if k == "" {
		return nil
	}
	step, err := strconv.Atoi(k)
	if err != nil || step < 0 || step > len(a.Schedule)+len(a.Unknown) {
		return malformedLinkError(a.Scenario, "k is the number of a step, from 0 to %d, not %s.", len(a.Schedule), quote.Input(k))
	}
	a.Step = min(step, len(a.Schedule))
	return nil
}

// readRevision reads m, such as "3.120": the revision, and the length of the rest of the link. It also
// accepts "3" and "3.", which remain if a link is cut there.
func (a *Address) readRevision(m string) error {
	if m == "" {
		return nil
	}
	revision, length, sized := strings.Cut(m, ".")
	n, err := strconv.Atoi(revision)
	if err != nil || n < 1 {
		return malformedLinkError(a.Scenario, "m is the revision of the model, as in m=3, not %s.", quote.Input(m))
	}
	a.Revision = n
	if sized && length != "" {
		if a.Length, err = strconv.Atoi(length); err != nil || a.Length < 0 {
			return malformedLinkError(a.Scenario, "After its dot, m has the length of the rest of the link, not %s.", quote.Input(length))
		}
		a.Sized = true
	}
	return nil
}

// readDigest sets the digest from the value of d. It ignores one that is cut, if the link has a
// revision.
func (a *Address) readDigest(d string) error {
	isHex := strings.Trim(d, "0123456789abcdef") == ""
	isCut := d != "" && len(d) < digestLength
	hasWrongLength := len(d) > digestLength || (isCut && a.Revision == 0)
	if !isHex || hasWrongLength {
		return malformedLinkError(a.Scenario, "d has four characters of 0-9 and a-f, not %s.", quote.Input(d))
	}
	if len(d) == digestLength {
		a.Digest = d
	}
	return nil
}
