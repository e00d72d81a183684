package engine

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"unicode"

	"interleave/engine/symptom"
	"interleave/engine/value"
)

// Scenario is one report made steppable. It is data; nothing in it is generic.
type Scenario struct {
	ID       string   // "hdds-17458"
	Issue    string   // "HDDS-17458"
	URL      string   // where the report is; empty: in the tracker of its system
	Title    string   // "One log, two answers to DeleteBucket"
	Impact   string   // one sentence: what it does to a user
	Rests    []string // numbers of the claims that Impact rests on: they say how it is known
	Mechanic string   // two or three sentences: how it comes about
	Trigger  []string // what has to happen, in order, a sentence each
	Effects  []string // what follows from it, a sentence each: impact in full
	System   System   // the software that has the bug; a model without one is of Ozone
	Area     string   // the part of the system: "Ozone Manager"; a draft needs none
	Standing Standing // whether it is open or fixed
	// Severity answers "How bad is it?" in a few sentences: what is harmed, what is not, and the way out.
	Severity string
	// Releases answers "Which releases?", and says how that is known.
	Releases string
	// FixRule is the property by which the patch is judged. If it is empty, that is the Headline
	// of the preset "report".
	FixRule string
	// Safeguards are further rules that the patch must keep to be called a fix.
	Safeguards []Safeguard
	// Scope returns in a few words which cases a search of a setup covers, such as "default reads
	// only". A good result is shown with it. If it is nil, Bounds is used.
	Scope func(Setup) string
	// Draft is a scenario that may yet lack what a report must have: a
	// walkthrough, claims, mutants. Its card says so.
	Draft bool
	// Mistakes is why [Scenario.Ready] refused the scenario, in what [Scenario.StandIn] returns.
	Mistakes *Failure
	// Revision changes whenever an old link would show another state.
	Revision int

	Components []Component
	Switches   []Switch // component by component, the version first
	Settings   []Switch
	Setups     []NamedSetup // the rows of the patch matrix, in order
	Presets    []Preset
	Challenges []Challenge         // what there is to find by playing
	Questions  []Question          // that stand ready on the report's page
	Build      func(Setup) Machine // pure; the events are the same in every setup
	Bounds     func(Setup) string  // what a setup has, as part of a verdict: "two replicas, four log entries"; may be nil
	Stories    fs.FS               // stories/*.txt
	LeavesOut  []string            // what the model does not have, a sentence each
	Ledger     string              // the claims of the report, as ParseClaims reads them
	Claims     []Claim             // the same, in the report's order, once the scenario is ready
	Anchors    []string            // what of Ozone's source it names: data files, its own first, in the form of engine/anchor
	Mutants    string              // notes on what a change of the model goes unnoticed: see package mutants
	Verdicts   string              // results of earlier searches of Setups, as package verdicts reads them; empty: there are none
	Code       []Source            // Deprecated: nothing reads it
	Picture    []Holding           // who has what: the start page draws it for a model without a scene
	Essence    Essence             // the drawing on the start page for a model with neither a scene nor a Picture

	// ReportVerdicts has the same as Verdicts for the setup of the preset "report", without and with
	// the patch, if that is none of Setups. Where a search does not finish, it has random runs.
	ReportVerdicts string

	// Compared says how the model was compared with the running system, in a paragraph on each line.
	// It is empty if nobody has done that.
	Compared string

	// Ending says how the runs of a setup are judged and worded. It may be nil: see [Ending].
	Ending func(Setup) Ending
	// EventKinds are the slots for events on each node, from left to right. An action that is in none
	// gets a slot of its own behind them, or a place in the node's menu if it is a fault.
	EventKinds []EventKind
	// Symptoms say which log lines of a cluster show the bug or its trigger. They may be empty.
	Symptoms symptom.Guide

	// Run is what an address without events shows: the recorded run of a file.
	Run Schedule
	// Origin says whether the scenario is a model, or which kind of file it was opened from.
	Origin Origin
	// Recorded names the tool that wrote a trace or a log, such as "TLC".
	Recorded string
	// Graph names the tool that wrote a state graph.
	Graph string
	// Finding is the verdict of the counterexample that came with a state graph, or nil.
	Finding *Finding
	// Truncated is true if the file of a trace or a state graph ends early.
	Truncated bool
	// Warnings say what the reader of a file has skipped or found missing, or which presets a draft
	// has lost, in a sentence each.
	Warnings []string
	// Coverage says how much of its model the state graph of a setup has. It may be nil.
	Coverage func(Setup) Coverage
	// Variables returns a state as its file has it: a record with a field for each variable. It
	// is nil for a model.
	Variables func(Setup, State) value.Value
	// Traces lists all traces of a file that has several, including this one.
	Traces []FileTrace
	// Fleeting: links to it end with the server, since its file is too large to be kept.
	Fleeting bool
	Numbers  []int // of its states in the file, by step
	Further  int   // Deprecated: Traces lists them
	Ends     bool  // nothing can follow the recorded run; false: nobody has looked

	ready *ready
}

// Events lists every event of the scenario in declaration order. Whether one
// exists in a setup (Absent) is the machine's to say.
func (s *Scenario) Events() []EventInfo { return s.ready.events }

// Schedule reads events separated by dots, commas or white space, by code or
// long name. At the first unknown one it stops and gives the rest back.
func (s *Scenario) Schedule(text string) (schedule Schedule, unknown []string) {
	names := strings.FieldsFunc(text, func(r rune) bool {
		return r == '.' || r == ',' || unicode.IsSpace(r)
	})
	for i, name := range names {
		n, known := s.ready.byName[name]
		if !known {
			return schedule, names[i:]
		}
		schedule = append(schedule, s.ready.events[n].Event)
	}
	return schedule, nil
}

// Codes prints a schedule as links have it: codes joined by dots.
func (s *Scenario) Codes(schedule Schedule) string {
	codes := make([]string, len(schedule))
	for i, e := range schedule {
		codes[i] = s.ready.events[s.ready.byName[string(e)]].Code
	}
	return strings.Join(codes, ".")
}

// Named gives the setup of a name that the scenario declares.
func (s *Scenario) Named(name string) (Setup, bool) {
	for i, n := range s.Setups {
		if n.Name == name && i < len(s.ready.setups) {
			return s.ready.setups[i], true
		}
	}
	return Setup{}, false
}

// Rules lists the rules that a declared setup has, each once, as its start keeps them. A rule
// comes from a setup in which it applies, if there is one.
func (s *Scenario) Rules() []Verdict {
	var all []Verdict
	for _, setup := range s.ready.setups {
		m := setup.Machine()
		for _, v := range m.Check(m.Start()) {
			if i := slices.IndexFunc(all, func(known Verdict) bool { return known.Property == v.Property }); i < 0 {
				all = append(all, v)
			} else if all[i].Inapplicable != "" {
				all[i] = v
			}
		}
	}
	return all
}

// FromFile reports whether the scenario was opened from a file of another tool.
func (s *Scenario) FromFile() bool { return s.inferOrigin() != OriginModel }

// Component is a part with its own place on the board.
type Component struct {
	Key   string // "om1"
	Title string
	Note  string // Deprecated: nothing shows it
}

// NamedSetup is a setup with a name, in the words that Scenario.Setup reads.
type NamedSetup struct{ Name, Set string }

// Preset is a setup and a schedule worth looking at. Every event of it
// happens in its own setup.
type Preset struct {
	Name   string
	Title  string // what one sees, in a sentence
	Setup  string // in the words that Scenario.Setup reads
	Events string // codes joined by dots
	Ours   bool   // the model's finding: the report does not have it
	// Headline is the property that the preset is about: the one that its schedule
	// breaks, or that somebody would expect it to break.
	Headline string
	Role     PresetRole // whether it shows a known limit of the patch
	// FoundIn says where a known limit is described, if that is not the report: "pull request 14733".
	FoundIn string
	// CostAt is the step that shows a known limit which breaks no rule, such as a wait.
	CostAt int
}

// OursWords say of a preset that it is Ours, wherever presets are listed.
const OursWords = "this model's finding"

// Tag is the badge of a preset; empty: it is the report's.
func (p Preset) Tag() string {
	if p.Ours {
		return OursWords
	}
	return ""
}

// Choosable lists the switches and then the settings.
func (s *Scenario) Choosable() []Switch {
	if s.ready != nil && s.ready.choosable != nil {
		return s.ready.choosable
	}
	return append(s.Switches[:len(s.Switches):len(s.Switches)], s.Settings...)
}

// position finds a switch or setting; -1 when there is none.
func (s *Scenario) position(key string) int {
	if s.ready != nil {
		if i, ok := s.ready.positions[key]; ok {
			return i
		}
	}
	for i, sw := range s.Choosable() {
		if sw.Key == key {
			return i
		}
	}
	return -1
}

// Preset finds a preset by its name and gives its setup and schedule. The
// schedule must not be appended to in place.
func (s *Scenario) Preset(name string) (Setup, Schedule, error) {
	p, ok := s.ready.presets[name]
	if !ok {
		return Setup{}, nil, fmt.Errorf("%s has no preset %s: viz list %s prints them", s.ID, Quote(name), s.ID)
	}
	return p.setup, slices.Clip(p.schedule), nil
}

// TitleOf names a component in words: its title, or the key where it has none.
func (s *Scenario) TitleOf(component string) string {
	for _, c := range s.Components {
		if c.Key == component && c.Title != "" {
			return c.Title
		}
	}
	return component
}

// Written is a log line with the title of its component: "om2 ERROR OMBucketDeleteRequest: …".
func (s *Scenario) Written(l LogLine) string {
	l.Component = s.TitleOf(l.Component)
	return l.String()
}

// Sent is a message with the titles of both components: "om1 to om2: appendEntries".
func (s *Scenario) Sent(m Message) string {
	return s.TitleOf(m.From) + " to " + s.TitleOf(m.To) + ": " + m.Text
}

// Find gives the scenario with an id, or nil.
func Find(all []*Scenario, id string) *Scenario {
	for _, s := range all {
		if s.ID == id {
			return s
		}
	}
	return nil
}
