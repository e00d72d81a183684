package export

import (
	"errors"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
)

// MaxRead is the size of the largest text that Read takes, in bytes: an ITF trace of as
// many events as an address has is smaller.
const MaxRead = 8 << 20

// Found is a run that was read from a text.
type Found struct {
	At        address.Address // the last step that is as in the text; all of it when everything is
	Otherwise address.Otherwise
	Whole     bool // the text says itself of which scenario and setup it is
}

// Start is where somebody begins who opens the run: its first state, or, where it is not
// as in the text any more, the last step that is.
func (f Found) Start() address.Address {
	if f.Otherwise.Step > 0 {
		return f.At
	}
	return f.At.At(0)
}

// Read finds the run in a text that this package has written as text, Markdown, Jira markup,
// JSON or ITF, or that viz step --json has, or in a list of events by code or long name. A list, and steps
// without a head, are of the scenario in; nil: nobody has said which. The error names the
// line and what is wrong in it, and then there is no run at all. An event that does not
// happen any more as the text has it is no error.
func Read(all []*engine.Scenario, in *engine.Scenario, text string) (Found, error) {
	if len(text) > MaxRead {
		return Found{}, fmt.Errorf("this has %d bytes, and the limit is %d: leave out steps", len(text), MaxRead)
	}
	text, err := utf8Text([]byte(text))
	if err != nil {
		return Found{}, err
	}
	text = unfenced(strings.TrimPrefix(text, "\ufeff"))
	var c claimed
	switch first := strings.TrimSpace(text); {
	case first == "":
		return Found{}, errors.New("it is empty: give a saved run, or a list of events")
	case first[0] == '{':
		c, err = readJSON(text)
	case isNumbered(text):
		c, err = readText(text)
	default:
		if a, found, err := linkOf(all, text); found {
			if err != nil {
				return Found{}, err
			}
			return readLink(a), nil
		}
		c = readList(text)
	}
	if err != nil {
		return Found{}, err
	}
	return c.find(all, in)
}

// claimed is what a text says of a run, before any of it is believed.
type claimed struct {
	scenario, setup, second, revision field
	events                            []event        // the first of them, as many as are replayed
	all                               int            // how many there are
	digests                           map[int]string // of states, by step, as far as they are said
}

// add takes an event that is told at a place: "line 3, step 1". A text may have millions,
// of which nothing is kept.
func (c *claimed) add(name string, told, missed bool, place string, at ...any) {
	if c.all++; c.all <= address.MaxEvents {
		c.events = append(c.events, event{field{name, fmt.Sprintf(place, at...)}, told, missed})
	}
}

// field is a value and the place where it stands: "line 3, setup".
type field struct {
	value string
	place string
}

// event is a name and what the text says came of it.
type event struct {
	field
	told   bool // whether it happened is said
	missed bool // it did not
}

func (f field) wrong(format string, args ...any) error {
	return fmt.Errorf("%s: %s", f.place, fmt.Sprintf(format, args...))
}

// find replays the run and holds it to what the text says.
func (c claimed) find(all []*engine.Scenario, in *engine.Scenario) (f Found, err error) {
	s := in
	if c.scenario.value != "" {
		f.Whole = true
		if s = engine.Find(all, strings.ToLower(c.scenario.value)); s == nil {
			return f, c.scenario.wrong("there is no report %s", engine.Quote(c.scenario.value))
		}
	}
	if s == nil {
		return f, errors.New("this does not name its report: choose one")
	}
	f.Otherwise.Revision, err = c.made()
	if err != nil {
		return f, err
	}
	a := address.Of(s, s.Default(), nil)
	if a.Setup, err = s.Setup(c.setup.value); err != nil {
		return f, c.setup.wrong("%v", err)
	}
	if c.second.value != "" {
		if a.Second, err = s.Setup(c.second.value); err != nil {
			return f, c.second.wrong("%v", err)
		}
	}
	if c.all > address.MaxEvents {
		return f, fmt.Errorf("the run has %d events, and the limit is %d: leave some out", c.all, address.MaxEvents)
	}
	for i, e := range c.events {
		known, unknown := s.Schedule(e.value)
		if unknown != nil || len(known) != 1 {
			if f.Otherwise.Revision == 0 || f.Otherwise.Revision == s.Revision {
				return f, e.wrong("%s has no event %s", s.ID, engine.Quote(e.value))
			}
			f.Otherwise.Step, f.Otherwise.What = i+1, "unknown"
			break
		}
		a.Schedule = append(a.Schedule, known[0])
	}
	a.Step = len(a.Schedule)
	if n := len(a.Stamped("0000").String()); n > address.MaxLength {
		return f, fmt.Errorf("the link of this run has %d characters, and the limit is %d: leave out events", n, address.MaxLength)
	}
	f.At = a
	if f.Whole { // in another setup other events happen
		c.hold(&f)
	}
	return f, nil
}

// made is the revision that the text was made with; 0: it does not say.
func (c claimed) made() (revision int, err error) {
	if c.revision.value == "" {
		return 0, nil
	}
	if _, err := fmt.Sscanf(c.revision.value, "%d", &revision); err != nil || revision < 1 || fmt.Sprint(revision) != c.revision.value {
		return 0, c.revision.wrong("it is a number from 1 on, not %s", engine.Quote(c.revision.value))
	}
	return revision, nil
}

// hold finds the first step that is not as the text has it, and goes back before it.
func (c claimed) hold(f *Found) {
	trace := engine.Replay(f.At.Setup.Machine(), f.At.Schedule)
	for n := 0; n <= trace.Len(); n++ {
		what := ""
		// The link of a comparison has a digest of both runs. Other digests are of the first run.
		matches := func(a address.Address) bool {
			return a.At(n).Made(f.Otherwise.Revision, c.digests[n]).Meant(trace.View(n))
		}
		switch {
		case n > 0 && c.events[n-1].told && c.events[n-1].missed && trace.Steps[n].Happened():
			what = "happens"
		case n > 0 && c.events[n-1].told && !c.events[n-1].missed && !trace.Steps[n].Happened():
			what = "missed"
		case !matches(f.At.Alone(false)) && !matches(f.At):
			what = map[bool]string{true: "start", false: "state"}[n == 0]
		}
		if what != "" {
			f.Otherwise.Step, f.Otherwise.What = max(n, 1), what
			f.At = f.At.At(max(n-1, 0))
			return
		}
	}
}
