// Package runjson encodes a run as JSON. The command line prints that JSON, and the server returns it when a
// client requests the URL of a step as JSON.
package runjson

import (
	"encoding/json"
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
	"interleave/engine/verdict"
)

// Run is a run up to the step that an address shows. The tag "says" is the
// description of a key on the help page.
type Run struct {
	Scenario string          `json:"scenario" says:"id of the report"`
	Setup    Picks           `json:"setup" says:"an object: every switch and setting, and its choice"`
	Name     *string         `json:"name" says:"name of the setup; null when it has none"`
	Status   analysis.Status `json:"status" says:"of the whole run, with the steps ahead: violated, clean, or unchecked if there are no properties"`
	Outcome  *Outcome        `json:"outcome,omitempty"` // absent for an opened file
	Verdict  *Verdict        `json:"verdict,omitempty"` // absent for an opened file
	Outlook  *Outlook        `json:"outlook,omitempty"` // absent for an opened file and an unfit run
	Warnings []string        `json:"warnings,omitempty" says:"what the reader of a file has skipped or found missing, a sentence each"`
	Steps    []Step          `json:"steps"`              // without the start
	View     View            `json:"view"`               // of the last step
	InFlight []Passage       `json:"inFlight,omitempty"` // after the last step
	Enabled  []Enabled       `json:"enabled"`
	Blocked  []Blocked       `json:"blocked"`
	Link     string          `json:"link" says:"path and query of the page"`
	Digest   string          `json:"digest" says:"the first four hex digits of SHA-256 over the cells"`
	Ahead    []string        `json:"ahead,omitempty" says:"codes behind the step that a link shows"`
	Second   *Second         `json:"second,omitempty"` // the other run of a link that compares two
}

// Second is the other run of the same schedule, up to the same step.
type Second struct {
	Setup    Picks           `json:"setup" says:"an object: every switch and setting, and its choice"`
	Name     *string         `json:"name" says:"of the other run's setup; null when it has none"`
	Status   analysis.Status `json:"status" says:"of the other run, with the steps ahead: violated, clean, or unchecked if there are no properties"`
	Outcome  *Outcome        `json:"outcome,omitempty"` // absent for an opened file
	Verdict  *Verdict        `json:"verdict,omitempty"` // absent for an opened file
	Outlook  *Outlook        `json:"outlook,omitempty"` // absent for an opened file and an unfit run
	Violated []Violated      `json:"broken"`            // by the schedule up to the step shown
	Parts    *Parting        `json:"parts"`             // the first difference up to there; null: there is none
	Cells    []Differs       `json:"cells"`             // that differ at the step shown
	Link     string          `json:"link" says:"of the other run alone"`
	Digest   string          `json:"digest" says:"the first four hex digits of SHA-256 over the cells"`
}

// Violated is a property and the step that first violates it.
type Violated struct {
	Name   string `json:"name" says:"of a property that the other run violates"`
	Step   int    `json:"step" says:"the first step at which it is violated there"`
	Reason string `json:"reason" says:"why it is violated"`
}

// Parting is the first step at which two runs differ.
type Parting struct {
	Step   int      `json:"step" says:"the first at which the runs differ"`
	Missed string   `json:"missed" says:"the run in which its event did not happen, a or b; empty: none"`
	Reason string   `json:"reason" says:"why it did not happen; empty when it happened in both"`
	Cell   *Differs `json:"cell"` // null when no value differs
	Says   string   `json:"says" says:"the first difference in a sentence"`
}

// Differs is a cell with a value in each run.
type Differs struct {
	Key string `json:"key" says:"of a cell that differs"`
	A   string `json:"a" says:"the value in the run that the link shows first; empty: it has no such cell"`
	B   string `json:"b" says:"the value in the other run; empty: it has no such cell"`
}

// Step is one event of a run, with its results.
type Step struct {
	N          int              `json:"n" says:"the step's number, from 1"`
	Event      engine.Event     `json:"event" says:"long name, flush:om2"`
	Code       string           `json:"code" says:"code as links have it, f2"`
	Label      string           `json:"label" says:"the event in words, with the values before it"`
	Happened   bool             `json:"happened" says:"false: it could not happen when its turn came, and the state stayed as it was"`
	Reason     string           `json:"reason" says:"why it did not happen; empty when it did"`
	Changes    []engine.Change  `json:"changes"`
	Messages   []engine.Message `json:"messages"`
	Traffic    []Passage        `json:"traffic,omitempty"` // also what is received or lost
	Log        []engine.LogLine `json:"log"`
	Properties []Property       `json:"properties"`
}

// Property is a property at a step.
type Property struct {
	Name    string         `json:"name" says:"of the property"`
	Verdict engine.Outcome `json:"verdict" says:"holds, broken, reached, not-reached or unknown"`
	Reason  string         `json:"reason" says:"why it does not hold; empty when it does"`
}

// View is every cell of the last step.
type View struct {
	Cells []engine.Value `json:"cells"`
}

// Enabled is an event that can happen.
type Enabled struct {
	Event engine.Event `json:"event" says:"long name, flush:om2"`
	Code  string       `json:"code" says:"code as links have it, f2"`
	Label string       `json:"label" says:"the event in words, with the values before it"`
}

// Blocked is an event that cannot happen, with the reason.
type Blocked struct {
	Enabled
	Reason string `json:"reason" says:"why it cannot happen"`
}

// New returns the JSON of a run up to the step that its address shows. link is the full URL of that step.
func New(at address.Address, run *analysis.Result, link string) Run {
	first, second := verdict.OfBoth(at, run)
	j := Unjudged(at, run.Runs(), link)
	j.Outcome = NewOutcome(first)
	j.Verdict = NewVerdict(first)
	j.Outlook = newOutlook(first, link)
	if second != nil {
		j.Second.Outcome = NewOutcome(second)
		j.Second.Verdict = NewVerdict(second)
		j.Second.Outlook = newOutlook(second, link)
	}
	return j
}

// Unjudged is like [New], but has no outcome, verdict or outlook, so it needs no search.
func Unjudged(at address.Address, run *analysis.Run, link string) Run {
	trace := run.Trace
	view := trace.View(at.Step)
	j := Run{
		Scenario: at.Scenario.ID, Setup: at.Setup.All(), Name: NameOf(at.Setup), Status: run.Status(), Warnings: at.Scenario.Warnings,
		Steps: []Step{}, View: NewView(view), Enabled: []Enabled{}, Blocked: []Blocked{},
		Link: link, Digest: view.Digest(), Ahead: Codes(at, at.Step),
	}
	j.InFlight = MessagesInFlight(trace, at.Step)
	if at.Compares() {
		j.Second = secondRunJSON(at, run)
	}
	for n := 1; n <= at.Step; n++ {
		j.Steps = append(j.Steps, NewStep(trace, n))
	}
	can, cannot := trace.Next(at.Step)
	for _, c := range can {
		j.Enabled = append(j.Enabled, enabledEventJSON(c))
	}
	for _, c := range cannot {
		j.Blocked = append(j.Blocked, Blocked{enabledEventJSON(c), c.Reason})
	}
	return j
}

func enabledEventJSON(c engine.CandidateEvent) Enabled {
	return Enabled{c.Event.Event, c.Event.Code, c.Words.Sentence}
}

// secondRunJSON returns the JSON of the other run of an address that compares two.
func secondRunJSON(at address.Address, run *analysis.Run) *Second {
	view := run.Trace.View(at.Step)
	there := run.Second.Trace.View(at.Step)
	j := &Second{
		Setup: at.Second.All(), Name: NameOf(at.Second), Status: run.Second.Status(), Violated: []Violated{}, Cells: []Differs{},
		Link: at.SingleRun(true).Stamped(there.Digest()).String(), Digest: there.Digest(),
	}
	said := map[string]bool{}
	for n := range at.Step + 1 {
		for _, v := range run.Second.Violations(n) {
			if !said[v.Property] {
				said[v.Property] = true
				j.Violated = append(j.Violated, Violated{v.Property, n, v.Reason})
			}
		}
	}
	for _, key := range compare.Cells(view, there) {
		a, _ := view.Cell(key)
		b, _ := there.Cell(key)
		j.Cells = append(j.Cells, Differs{key, a.Value, b.Value})
	}
	if d, ok := (compare.Pair{A: run.Trace, B: run.Second.Trace}).First(); ok && d.Step <= at.Step {
		j.Parts = &Parting{Step: d.Step, Missed: d.Missed, Reason: d.Reason, Says: d.Says(at.Scenario, "In the second run")}
		if d.Key != "" {
			j.Parts.Cell = &Differs{d.Key, d.A.Value, d.B.Value}
		}
	}
	return j
}

// NewView returns the JSON of a state's cells.
func NewView(view engine.View) View { return View{Some(view.WithAliases().Values())} }

// NewStep returns the JSON of step n ≥ 1.
func NewStep(trace engine.Trace, n int) Step {
	step := trace.Steps[n]
	event := trace.Event(n)
	j := Step{
		N: n, Event: event.Event, Code: event.Code, Label: trace.Words(n).Sentence,
		Happened: step.Happened(), Reason: step.Reason,
		Changes: Some(trace.ChangesWithAliases(n)), Log: Some(step.Effects.Log), Properties: []Property{},
	}
	j.Messages, j.Traffic = messagesOfStep(trace, n)
	for _, v := range step.Properties {
		j.Properties = append(j.Properties, Property{v.Property, v.Result, v.Reason})
	}
	return j
}

// Line encodes a value as one line of JSON.
func Line(value any) (string, error) {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(value); err != nil {
		return "", fmt.Errorf("cannot print JSON: %w", err)
	}
	return sentences.EscapeDocument(b.String()), nil
}

// Picks is a setup as a JSON object whose keys are in declaration order.
type Picks []engine.Assignment

// MarshalJSON writes {"om1":"wait",…}. Keys and choices are of [a-z0-9-].
func (p Picks) MarshalJSON() ([]byte, error) {
	pairs := make([]string, len(p))
	for i, a := range p {
		pairs[i] = fmt.Sprintf("%q:%q", a.Key, a.Choice)
	}
	return []byte("{" + strings.Join(pairs, ",") + "}"), nil
}

// NameOf returns the name of a setup, or nil if it has none.
func NameOf(u engine.Setup) *string {
	if name := u.Name(); name != "" {
		return &name
	}
	return nil
}

// Some returns an empty list in place of nil, so that JSON has [] and not null.
func Some[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}

// Codes returns the codes of an address's events after a step.
func Codes(at address.Address, step int) []string {
	rest := at.Schedule[step:]
	if len(rest) == 0 {
		return []string{}
	}
	return strings.Split(at.Scenario.Codes(rest), ".")
}
