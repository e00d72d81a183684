package cli

import (
	"strings"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/runjson"
	"interleave/engine/symptom"
)

// matchJSON is the JSON output of viz match.
type matchJSON struct {
	Answer     symptom.Answer     `json:"answer,omitempty" says:"bug, maybe or no-sign; absent when the search was stopped without a run"`
	Reason     string             `json:"reason,omitempty" says:"for the answer, in a sentence"`
	Evidence   []matchQuoteJSON   `json:"evidence"`
	Advice     string             `json:"advice,omitempty" says:"what would tell more; absent when nothing is needed"`
	Scenario   string             `json:"scenario" says:"id of the report"`
	Setup      runjson.Picks      `json:"setup" says:"an object: every switch and setting, and its choice"`
	Name       *string            `json:"name" says:"name of the setup; null when it has none"`
	Verdict    match.Verdict      `json:"verdict" says:"fits, also with lines set aside; none: no line is known, or no run explains a line of the failure; or unknown"`
	Setups     int                `json:"setups" says:"that were searched"`
	States     int                `json:"states" says:"of the model that were looked at"`
	Bound      *match.Bound       `json:"bound" says:"the limit that cut a search: time, states or places; null for none"`
	Logs       []match.Counts     `json:"logs"`
	Nodes      []match.Node       `json:"nodes"`
	LeftOut    []match.LeftOut    `json:"leftOut"`
	Notes      []string           `json:"notes" says:"a sentence about what is unusual in the logs, such as clocks of two time zones"`
	Link       *string            `json:"link" says:"of the schedule; null when there is none"`
	Schedule   []string           `json:"schedule" says:"codes of a shortest schedule that fits"`
	Missing    int                `json:"missing" says:"lines that it writes and the logs lack"`
	Unlogged   []string           `json:"unlogged" says:"its nodes of which there is no log"`
	Every      bool               `json:"every" says:"whether all schedules that fit as well were found"`
	Only       bool               `json:"only" says:"whether it is the only one"`
	Lines      []matchLineJSON    `json:"lines"`
	SetAside   []matchQuoteJSON   `json:"setAside"`
	Values     []match.Value      `json:"values"`
	Properties []matchVerdictJSON `json:"properties"`
	Ahead      []matchDangerJSON  `json:"ahead"`
	Stops      []matchStopJSON    `json:"stops"`
}

type matchQuoteJSON struct {
	Component string `json:"component" says:"that logs it"`
	File      string `json:"file,omitempty" says:"that has it; absent when the component has one file"`
	Line      int    `json:"line" says:"in the log"`
	Times     int    `json:"times" says:"how many equal lines it stands for"`
	Text      string `json:"text" says:"of the line"`
}

type matchLineJSON struct {
	Step      int    `json:"step" says:"of the schedule, from 1"`
	Component string `json:"component" says:"that logs it"`
	Line      *int   `json:"line" says:"in the log; null: the log lacks it"`
	Times     int    `json:"times" says:"how many equal lines of the log it stands for"`
	Text      string `json:"text" says:"of the line, as the model writes it"`
}

type matchVerdictJSON struct {
	Name   string      `json:"name" says:"of an always-property"`
	Broken match.Share `json:"broken" says:"all, some or none of the schedules that fit break it, up to the last line that they explain"`
	Link   *string     `json:"link" says:"of one that fits and differs from the first in this; null when there is none"`
	Tells  *string     `json:"tells" says:"a line that only one of these two writes; null when there is none"`
}

type matchDangerJSON struct {
	Name   string `json:"name" says:"of an always-property that no schedule that fits breaks, and that can break after one"`
	Events int    `json:"events" says:"after its last one, at least"`
	Link   string `json:"link" says:"of a schedule that breaks it"`
}

type matchStopJSON struct {
	Link    string          `json:"link" says:"of the best schedule that was found"`
	Read    int             `json:"read" says:"lines that this schedule accounts for"`
	Missing int             `json:"missing" says:"lines that it writes and the logs lack"`
	Next    []matchNextJSON `json:"next"`
}

type matchNextJSON struct {
	Component string   `json:"component" says:"that logs it"`
	Line      int      `json:"line" says:"in the log, of the failure and not explained"`
	Text      string   `json:"text" says:"of the line"`
	Why       []string `json:"why" says:"what keeps it from being written, a sentence each"`
}

func (m matchResult) json() any {
	r := m.found.Result
	j := matchJSON{
		Scenario: r.Setup.Scenario().ID, Setup: r.Setup.All(), Name: runjson.NameOf(r.Setup), Verdict: m.found.Verdict(),
		Setups: m.found.Searched, States: r.States, Logs: runjson.Some(m.lines.Counts()), Notes: runjson.Some(m.lines.Notes()),
		Nodes: runjson.Some(m.lines.Nodes()), LeftOut: runjson.Some(m.lines.LeftOut()), Unlogged: []string{},
		Schedule: []string{}, Lines: []matchLineJSON{}, Values: []match.Value{}, Properties: []matchVerdictJSON{}, Ahead: []matchDangerJSON{}, Stops: []matchStopJSON{},
	}
	d := m.found.Diagnosis
	j.Answer, j.Reason, j.Advice, j.Evidence, j.SetAside = d.Answer, d.Reason, d.Advice, []matchQuoteJSON{}, []matchQuoteJSON{}
	for _, s := range d.Lines {
		j.Evidence = append(j.Evidence, matchQuoteJSON{s.Component, s.File, s.Number, 1, s.Text})
	}
	if r.Bound != match.NoBound {
		j.Bound = &r.Bound
	}
	if r.Fit != nil {
		m.addMatchingRun(&j, *r.Fit)
		return j
	}
	for _, s := range r.Stops {
		stop := matchStopJSON{m.link(s.Schedule), s.Read, s.Missing, []matchNextJSON{}}
		for _, n := range s.Next {
			stop.Next = append(stop.Next, matchNextJSON{n.Component, n.Entry.Line, n.Entry.Text, n.Why})
		}
		j.Stops = append(j.Stops, stop)
	}
	return j
}

// addMatchingRun fills j from f, a run that matches the logs: its schedule and log lines, the lines
// that it does not explain, and which rules are broken or can break later.
func (m matchResult) addMatchingRun(j *matchJSON, f match.Fit) {
	linkTo := func(schedule engine.Schedule) *string {
		link := m.link(schedule)
		return &link
	}
	j.Link, j.Missing, j.Every, j.Only, j.Values = linkTo(f.Schedule), f.Missing, f.Every, f.Only, runjson.Some(f.Values)
	j.Unlogged = runjson.Some(f.Unlogged)
	if len(f.Schedule) > 0 {
		j.Schedule = strings.Split(m.found.Setup.Scenario().Codes(f.Schedule), ".")
	}
	for _, l := range f.Lines {
		line := matchLineJSON{Step: l.Step, Component: l.Component, Times: l.Times, Text: l.Words}
		if l.Entry != nil {
			line.Line = &l.Entry.Line
		}
		j.Lines = append(j.Lines, line)
	}
	for _, l := range f.SetAside {
		j.SetAside = append(j.SetAside, matchQuoteJSON{l.Component, l.Entry.File, l.Entry.Line, l.Times, l.Entry.Text})
	}
	for _, p := range f.Properties {
		v := matchVerdictJSON{Name: p.Name, Broken: p.Broken}
		if p.Broken == match.Some {
			v.Link = linkTo(p.Other)
			if p.Tell != nil {
				line := p.Tell.String()
				v.Tells = &line
			}
		}
		j.Properties = append(j.Properties, v)
	}
	for _, d := range m.ahead.Dangers {
		j.Ahead = append(j.Ahead, matchDangerJSON{d.Name, d.Events, m.link(d.Schedule)})
	}
}
