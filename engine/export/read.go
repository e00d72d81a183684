package export

import (
	"errors"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/quote"
)

// MaxRead is the size of the largest text that Read takes, in bytes: an ITF trace of as
// many events as an address has is smaller.
const MaxRead = 8 << 20

// Found is a run that was read from a text.
type Found struct {
	At        address.Address // at the last step whose replay agrees with the text
	Otherwise address.Otherwise
	Whole     bool // the text itself names its scenario and setup
}

// Start returns the address at which an opened run is first shown. That is its first state if the whole replay
// agrees with the text. Otherwise it is the last step that still agrees.
func (f Found) Start() address.Address {
	if f.Otherwise.Step > 0 {
		return f.At
	}
	return f.At.AtStep(0)
}

// Read finds the run in a text. That may be an export as text, Markdown, Jira markup, HTML, JSON or ITF,
// the output of viz step --json, or a list of events by code or long name. A text that names no
// scenario is of the scenario in, which may be nil.
//
// The error names the line and what is wrong in it, and then there is no run at all. It is no error
// if an event no longer happens as the text says.
//
// If the run is of an opened file that all lacks, the error has a method SavedLink() string. It returns the path
// and query at which a server with that file shows the run.
func Read(all []*engine.Scenario, in *engine.Scenario, text string) (Found, error) {
	if len(text) > MaxRead {
		return Found{}, fmt.Errorf("this has %d bytes, and the limit is %d: leave out steps", len(text), MaxRead)
	}
	text, err := decodeText([]byte(text))
	if err != nil {
		return Found{}, err
	}
	found, err := readRun(all, in, removeFences(strings.TrimPrefix(text, "\ufeff")))
	if err != nil {
		return found, withFileLink(err, all, text)
	}
	return found, nil
}

// readRun is [Read] for a text that is decoded, and has no fences.
func readRun(all []*engine.Scenario, in *engine.Scenario, text string) (_ Found, err error) {
	var c importedRun
	switch first := strings.TrimSpace(text); {
	case first == "":
		return Found{}, errors.New("it is empty")
	case first[0] == '{':
		c, err = readJSON(text)
	case htmlStart.MatchString(first):
		return readSavedPage(all, text)
	case reportSummary.MatchString(text):
		return Found{}, errors.New("this is the summary of a report, which holds no single run")
	case len(linesWithRunLinks(text)) > 1:
		lines := linesWithRunLinks(text)
		return Found{}, fmt.Errorf("lines %d and %d have the links of two saved runs: open them one by one", lines[0], lines[1])
	case isNumberedText(text):
		c, err = readText(text)
	default:
		if a, found, err := findRunLink(all, text); found {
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
	return c.resolveRun(all, in)
}

// importedRun holds a run as a text describes it, before any of it is checked.
type importedRun struct {
	scenario, setup, second, revision locatedValue
	events                            []importedEvent // at most address.MaxEvents of them
	eventCount                        int             // the number of events in the text, which may be larger
	digests                           map[int]string  // by step, for the states whose digest the text gives
}

// addEvent counts an event, and keeps it with its place, such as "line 3, step 1". A text may have
// millions, so it keeps only as many as an address can have.
func (r *importedRun) addEvent(name string, told, missed bool, place string, at ...any) {
	r.eventCount++
	if r.eventCount <= address.MaxEvents {
		r.events = append(r.events, importedEvent{locatedValue{name, fmt.Sprintf(place, at...)}, told, missed})
	}
}

// locatedValue is a value with its place in the text, such as "line 3, setup".
type locatedValue struct {
	value string
	place string
}

// importedEvent holds the name of an event, and whether the text says that it happened.
type importedEvent struct {
	locatedValue
	hasOutcome bool // the text says whether the event happened
	missed     bool // the text says that it did not
}

func (v locatedValue) errorf(format string, args ...any) error {
	return fmt.Errorf("%s: %s", v.place, fmt.Sprintf(format, args...))
}

// resolveRun looks up the scenario, the setups and the events. If the text names its scenario, it
// also compares a replay with what the text says.
func (r importedRun) resolveRun(all []*engine.Scenario, in *engine.Scenario) (f Found, err error) {
	s := in
	if r.scenario.value != "" {
		f.Whole = true
		s = engine.Find(all, strings.ToLower(r.scenario.value))
		if s == nil {
			return f, r.scenario.errorf("there is no report %s", quote.Input(r.scenario.value))
		}
	}
	if s == nil {
		return f, errors.New("this does not name its report: choose one")
	}
	f.Otherwise.Revision, err = r.parseRevision()
	if err != nil {
		return f, err
	}
	a := address.Of(s, s.Default(), nil)
	if a.Setup, err = s.Setup(r.setup.value); err != nil {
		return f, r.setup.errorf("%v", err)
	}
	if r.second.value != "" {
		if a.Second, err = s.Setup(r.second.value); err != nil {
			return f, r.second.errorf("%v", err)
		}
	}
	if r.eventCount > address.MaxEvents {
		return f, fmt.Errorf("the run has %d events, and the limit is %d: leave some out", r.eventCount, address.MaxEvents)
	}
	for i, e := range r.events {
		known, unknown := s.Schedule(e.value)
		if unknown != nil || len(known) != 1 {
			if f.Otherwise.Revision == 0 || f.Otherwise.Revision == s.Revision {
				return f, e.errorf("%s has no event %s", s.ID, quote.Input(e.value))
			}
			f.Otherwise.Step = i + 1
			f.Otherwise.What = "unknown"
			break
		}
		a.Schedule = append(a.Schedule, known[0])
	}
	a.Step = len(a.Schedule)
	if n := len(a.Stamped("0000").String()); n > address.MaxLength {
		return f, fmt.Errorf("the link of this run has %d characters, and the limit is %d: leave out events", n, address.MaxLength)
	}
	f.At = a
	if f.Whole { // otherwise the run is replayed in the default setup, where other events may happen
		r.rewindToFirstMismatch(&f)
	}
	return f, nil
}

// parseRevision returns the revision that the text was made with, or 0 if it does not say.
func (r importedRun) parseRevision() (revision int, err error) {
	if r.revision.value == "" {
		return 0, nil
	}
	if _, err := fmt.Sscanf(r.revision.value, "%d", &revision); err != nil || revision < 1 || fmt.Sprint(revision) != r.revision.value {
		return 0, r.revision.errorf("it is a number from 1 on, not %s", quote.Input(r.revision.value))
	}
	return revision, nil
}

// rewindToFirstMismatch finds the first step that is not as the text says, notes it in f, and moves
// f to the step before it.
func (r importedRun) rewindToFirstMismatch(f *Found) {
	trace := engine.Replay(f.At.Setup.Machine(), f.At.Schedule)
	for n := 0; n <= trace.Len(); n++ {
		what := ""
		// The link of a comparison has a digest of both runs. Other digests are of the first run.
		matches := func(a address.Address) bool {
			return a.AtStep(n).Made(f.Otherwise.Revision, r.digests[n]).Meant(trace.View(n))
		}
		switch {
		case n > 0 && r.events[n-1].hasOutcome && r.events[n-1].missed && trace.Steps[n].Happened():
			what = "happens"
		case n > 0 && r.events[n-1].hasOutcome && !r.events[n-1].missed && !trace.Steps[n].Happened():
			what = "missed"
		case !matches(f.At.SingleRun(false)) && !matches(f.At):
			what = map[bool]string{true: "start", false: "state"}[n == 0]
		}
		if what != "" {
			f.Otherwise.Step = max(n, 1)
			f.Otherwise.What = what
			f.At = f.At.AtStep(max(n-1, 0))
			return
		}
	}
}
