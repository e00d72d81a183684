// Package address parses and prints the links with which a state is stored and shared. A link has a setup, a
// schedule and the step that is shown.
//
//	/s/ID [?] v= e= k= a= w= u= p= b= t= x= g= i= r= n= o= q= f=
//	/s/ID/challenge/NAME [?] v= e= k= t= x= h=
//	/s/ID [?] m=REVISION.LENGTH d=DIGEST v= e= k= a= w= u= p= b= t= x= g= i= r= n= o= q= f=
//
// The parts come in this order, and a part with its default value is left out. Values use only [A-Za-z0-9.-].
//
// The form with m and d is for links that are shared. A mail or chat program may cut such a link anywhere, and
// what remains is a valid address of another state. So the link begins with the length of the rest, which reveals
// a cut. Pages, the command line and stories all use [Parse] and [Address.String].
//
// A link to a chapter of a walkthrough, such as /s/ID/walk/NAME, is a [Chapter] rather than an [Address].
// [ParseChapter] reads it, and [Chapter.String] prints it.
package address

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
)

// Limits of an address.
const (
	MaxEvents = 2000
	MaxLength = 12000 // characters, path and query
)

// An Address is the parsed form of a link to a run. It has a setup, a schedule and the step that is shown.
type Address struct {
	Scenario    *engine.Scenario
	Preset      string // the preset that the setup and the schedule start from, or ""
	Setup       engine.Setup
	Second      engine.Setup    // the setup of a second run to compare with; zero if only one run is shown
	FollowUp    FollowUp        // the follow-up that the reader can return to
	Schedule    engine.Schedule // all events, including the preset's; nil means the scenario's own run, if any
	Branches    []Branch        // other continuations of the run, which the reader can return to
	Display     Display         // how the state is shown
	Move        Move            // asks to move the current step's event to another step
	Refitted    int             // a change of settings has just replaced the run's events from this step on; 0 if not
	Unknown     []string        // the first event of the link that the model does not know, and all after it
	Step        int             // the step that is shown; 0 is the start
	Tail        int             // how many further steps are shown, which the system takes if it is left alone
	Play        Play            // the challenge that is being played; zero if there is none
	Chapter     int             // like FromChapter, for an older link that has the chapter's number; 0 if there is none
	FromChapter Chapter         // the chapter from which the reader came to this state; zero if there is none
	Question    string          // a question about the setup's states, as package ask reads it, or ""
	AskFrom     int             // the step at which the search for Question begins
	Revision    int             // the revision of the model that the link was made with; 0 if unknown
	Digest      string          // the digest of the state that the link was made for; "" if unknown
	Sized       bool            // whether the link declares its original length
	Length      int             // if Sized, the declared length of the query without m and d
	Lost        string          // a warning that the link was cut or changed; "": there is no sign of that
	Foreign     []string        // the query keys that other programs have added
	Newer       []string        // the query keys that a newer version may have added
	Warnings    []string        // a sentence for each part of the link that had to be left out

	codes *eventCodes // see [Address.WithCachedCodes]
}

// Of returns the address of the last step of a schedule.
func Of(s *engine.Scenario, setup engine.Setup, schedule engine.Schedule) Address {
	return Address{Scenario: s, Setup: setup, Schedule: schedule, Step: len(schedule)}
}

// AtStep returns the same run at another step, from 0 to its length.
func (a Address) AtStep(step int) Address {
	a.Step = step
	return a.withoutStaleParts()
}

// Then returns the run up to the step shown, followed by an event. If that event comes next anyway,
// in the schedule or in a branch, the steps after it are kept.
func (a Address) Then(e engine.Event) Address {
	if a.Step < len(a.Schedule) && a.Schedule[a.Step] == e {
		return a.AtStep(a.Step + 1)
	}
	if a.Display.Found || a.Display.Continues != "" { // the run is now the reader's own
		a.Display.Ending = false
	}
	path := append(a.Schedule[:a.Step:a.Step], e)
	for _, b := range a.Branches {
		if whole := a.Path(b); startsWith(whole, path) {
			path = whole
			break
		}
	}
	return a.BranchTo(path, a.Step+1)
}

// Truncated returns the run without the steps after the one shown, and without their branches.
func (a Address) Truncated() Address {
	a.Branches = slices.DeleteFunc(slices.Clone(a.Branches), func(b Branch) bool { return b.Step > a.Step })
	if a.Step != len(a.Schedule) {
		a.Display.Ending = false
	}
	a.Schedule = a.Schedule[:a.Step]
	return a.withoutStaleParts()
}

// WithSetup returns the same schedule and step in another setup.
func (a Address) WithSetup(setup engine.Setup) Address {
	a.Setup = setup
	return a.withoutStaleParts()
}

// DigestOf returns the digest of the state that is shown, which is the value of d in a link. first is the view of
// the first run. If there is a second run, the digest covers both.
func (a Address) DigestOf(first engine.View) string {
	if !a.Compares() {
		return first.Digest()
	}
	return combinedDigest(first, a.viewInSecondSetup())
}

// viewInSecondSetup replays the run in the second setup, and returns its view at the address's
// step.
func (a Address) viewInSecondSetup() engine.View {
	return engine.Replay(a.Second.Machine(), a.Schedule[:a.Step]).View(a.Step)
}

// combinedDigest returns the digest of two states together.
func combinedDigest(first, second engine.View) string {
	sum := sha256.Sum256([]byte(first.Digest() + second.Digest()))
	return hex.EncodeToString(sum[:])[:digestLength]
}

// Stamped returns the address with the current revision of the model, a digest and its own length.
func (a Address) Stamped(digest string) Address {
	a.Revision = a.Scenario.Revision
	a.Digest = digest
	a.Sized = true
	a.Length = len(a.queryWithoutDigest())
	return a
}

// withoutStaleParts returns a copy of the address without the parts that were true only of the
// original link, such as its revision, digest and warnings. It also drops a preset, a tail or a
// question's step that no longer fits the run. Methods that derive a new address end with it.
func (a Address) withoutStaleParts() Address {
	a.Revision = 0
	a.Digest = ""
	a.Unknown = nil
	a.Move = Move{}
	a.Refitted = 0
	if !a.Display.Ending {
		a.Display.Found = false
		a.Display.Continues = ""
	}
	a.Sized = false
	a.Length = 0
	a.Lost = ""
	a.Foreign = nil
	a.Newer = nil
	a.Warnings = nil
	if a.AskFrom > len(a.Schedule) {
		a.AskFrom = 0
	}
	if a.Step != len(a.Schedule) {
		a.Tail = 0
	}
	if a.Preset == "" {
		return a
	}
	_, events, err := a.Scenario.Preset(a.Preset)
	if err != nil || len(a.Schedule) < len(events) {
		a.Preset = ""
		return a
	}
	for i, e := range events {
		if a.Schedule[i] != e {
			a.Preset = ""
		}
	}
	return a
}

// String returns the path and the query, without the unknown events.
func (a Address) String() string { return a.Page() + withQuestionMark(a.Query()) }

// Page returns the path, without the query.
func (a Address) Page() string {
	if a.Play.Name != "" {
		return "/s/" + a.Scenario.ID + "/challenge/" + a.Play.Name
	}
	return "/s/" + a.Scenario.ID
}

// Check returns the path and the query of the page on which the setup is searched.
func (a Address) Check() string {
	return "/s/" + a.Scenario.ID + "/check" + withQuestionMark(Of(a.Scenario, a.Setup, nil).Query())
}

// withQuestionMark puts a question mark before a query, unless that is empty.
func withQuestionMark(q string) string {
	if q == "" {
		return ""
	}
	return "?" + q
}

// Query returns the canonical query, without the question mark. The revision (m) and the digest (d)
// come first. A digest without a revision comes last.
func (a Address) Query() string {
	stamp := a.formatQueryParts(true)
	rest := a.queryWithoutDigest()
	if a.Revision == 0 {
		stamp, rest = rest, stamp
	}
	return strings.Trim(stamp+"&"+rest, "&")
}

// formatRevision returns the value of m: the revision, and the length of what follows d.
func (a Address) formatRevision() string {
	switch {
	case a.Revision == 0:
		return ""
	case a.Sized:
		return fmt.Sprintf("%d.%d", a.Revision, a.Length)
	}
	return strconv.Itoa(a.Revision)
}

// queryWithoutDigest returns the query without the revision (m) and the digest (d). What is left
// selects the state and how it is shown.
func (a Address) queryWithoutDigest() string { return a.formatQueryParts(false) }

// queryPairs holds the key=value pairs of a query.
type queryPairs []string

func (q *queryPairs) addUnlessEmpty(key, value string) {
	if value != "" {
		*q = append(*q, key+"="+value)
	}
}

func (q queryPairs) String() string { return strings.Join(q, "&") }

// baseSetupAndEvents returns the setup that v is relative to, and the events that e must list. It leaves out the
// events that the challenge, the preset or the scenario's own run already supplies.
func (a Address) baseSetupAndEvents() (engine.Setup, engine.Schedule) {
	if c, ok := a.Plays(); ok {
		return c.Setup, a.Schedule[min(len(c.Events), len(a.Schedule)):]
	}
	if a.Preset == "" {
		if run := a.Scenario.Run; len(run) > 0 && isSameSchedule(a.Schedule, run) {
			return a.Scenario.Default(), nil
		}
		return a.Scenario.Default(), a.Schedule
	}
	setup, events, err := a.Scenario.Preset(a.Preset)
	if err != nil {
		panic(err) // Parse and withoutStaleParts keep only presets that exist
	}
	return setup, a.Schedule[len(events):]
}

// isSameSchedule reports whether two schedules are equal. It returns at once if they share their memory. That
// matters because it is called for every link of a page, and a run may have 200,000 steps.
func isSameSchedule(a, b engine.Schedule) bool {
	if len(a) != len(b) {
		return false
	}
	return len(a) == 0 || &a[0] == &b[0] || slices.Equal(a, b)
}

func formatAssignments(all []engine.Assignment) string {
	parts := make([]string, len(all))
	for i, a := range all {
		parts[i] = a.Key + "." + a.Choice
	}
	return strings.Join(parts, ".")
}
