package matchcmd

import (
	"strings"

	"interleave/engine"
	"interleave/engine/export/runjson"
	"interleave/engine/match"
	"interleave/engine/match/logs"
	"interleave/engine/symptom"
)

// MatchJSON is the JSON output of viz match.
type MatchJSON struct {
	Answer     symptom.Answer     `json:"answer,omitempty" says:"bug, maybe or no-sign; absent if the search stopped before it found a run"`
	Reason     string             `json:"reason,omitempty" says:"reason for the answer, in a sentence"`
	Evidence   []matchQuoteJSON   `json:"evidence"`
	Advice     string             `json:"advice,omitempty" says:"what further evidence would help; absent if none is needed"`
	Scenario   string             `json:"scenario" says:"ID of the report"`
	Setup      runjson.Picks      `json:"setup" says:"object with the value of every version switch and setting"`
	Name       *string            `json:"name" says:"name of the setup; null when it has none"`
	Verdict    match.FitStatus    `json:"verdict" says:"fits (even if lines were set aside), none (no line is recognized, or no run explains a line that shows the failure), or unknown"`
	Setups     int                `json:"setups" says:"number of setups searched"`
	States     int                `json:"states" says:"number of model states visited"`
	Limit      *match.Limit       `json:"bound" says:"the limit that stopped a search: time, states or places; null for none"`
	Logs       []match.Counts     `json:"logs"`
	Nodes      []match.Node       `json:"nodes"`
	LeftOut    []match.LeftOut    `json:"leftOut"`
	Notes      []string           `json:"notes" says:"one sentence for each anomaly in the logs, such as clocks in two time zones"`
	Link       *string            `json:"link" says:"link to the matching run; null if there is none"`
	Schedule   []string           `json:"schedule" says:"event codes of a shortest matching run"`
	Missing    int                `json:"missing" says:"number of lines that the run would log, but the logs lack"`
	Unlogged   []string           `json:"unlogged" says:"nodes of the run that have no log"`
	Every      bool               `json:"every" says:"whether all equally good runs were found"`
	Only       bool               `json:"only" says:"whether this is the only such run"`
	Lines      []matchLineJSON    `json:"lines"`
	SetAside   []matchQuoteJSON   `json:"setAside"`
	Values     []match.Value      `json:"values"`
	Properties []matchVerdictJSON `json:"properties"`
	Ahead      []matchDangerJSON  `json:"ahead"`
	Stops      []matchStopJSON    `json:"stops"`
}

type matchQuoteJSON struct {
	Component string `json:"component" says:"component that logs the line"`
	File      string `json:"file,omitempty" says:"file that contains the line; absent if the component has only one file"`
	Line      int    `json:"line" says:"line number in the log"`
	Time      string `json:"time" says:"time of the line, as in 2026-03-01 12:00:00,123; in UTC if the log has a time zone"`
	Times     int    `json:"times" says:"number of identical lines that it represents"`
	Text      string `json:"text" says:"text of the line"`
}

type matchLineJSON struct {
	Step      int    `json:"step" says:"step of the run, counted from 1"`
	Component string `json:"component" says:"component that logs the line"`
	Line      *int   `json:"line" says:"line number in the log; null if the log lacks the line"`
	Times     int    `json:"times" says:"number of identical log lines that it represents"`
	Text      string `json:"text" says:"text of the line, as the model writes it"`
}

type matchVerdictJSON struct {
	Name     string      `json:"name" says:"name of an invariant"`
	Violated match.Share `json:"broken" says:"how many matching runs violate it, up to the last line that they explain: all, some or none"`
	Link     *string     `json:"link" says:"link to a matching run with the opposite result for this invariant; null if there is none"`
	Tells    *string     `json:"tells" says:"a log line that tells the two runs apart; null if there is none"`
}

type matchDangerJSON struct {
	Name   string `json:"name" says:"name of an invariant that holds in all matching runs, but can be violated later"`
	Events int    `json:"events" says:"minimum number of further events until the violation"`
	Link   string `json:"link" says:"link to a counterexample"`
}

type matchStopJSON struct {
	Link    string          `json:"link" says:"link to the best run found"`
	Read    int             `json:"read" says:"number of lines that this run explains"`
	Missing int             `json:"missing" says:"number of lines that this run would log, but the logs lack"`
	Next    []matchNextJSON `json:"next"`
}

type matchNextJSON struct {
	Component string   `json:"component" says:"component that logs the line"`
	Line      int      `json:"line" says:"number of a log line that shows the failure, and that the run does not explain"`
	Text      string   `json:"text" says:"text of the line"`
	Why       []string `json:"why" says:"why the model cannot log it, one sentence per reason"`
}

func (m matchResult) JSON() any {
	r := m.found.Result
	j := MatchJSON{
		Scenario:   r.Setup.Scenario().ID,
		Setup:      r.Setup.All(),
		Name:       runjson.NameOf(r.Setup),
		Verdict:    m.found.Verdict(),
		Setups:     m.found.Searched,
		States:     r.States,
		Logs:       runjson.Some(m.lines.Counts()),
		Notes:      runjson.Some(m.lines.Notes()),
		Nodes:      runjson.Some(m.lines.Nodes()),
		LeftOut:    runjson.Some(m.lines.LeftOut()),
		Unlogged:   []string{},
		Schedule:   []string{},
		Lines:      []matchLineJSON{},
		Values:     []match.Value{},
		Properties: []matchVerdictJSON{},
		Ahead:      []matchDangerJSON{},
		Stops:      []matchStopJSON{},
	}
	d := m.found.Diagnosis
	j.Answer = d.Answer
	j.Reason = d.Reason
	j.Advice = d.Advice
	j.Evidence = []matchQuoteJSON{}
	j.SetAside = []matchQuoteJSON{}
	for _, s := range d.Lines {
		j.Evidence = append(j.Evidence, matchQuoteJSON{s.Component, s.File, s.Number, logs.FormatTime(s.At), 1, s.Text})
	}
	if r.Limit != match.NoLimit {
		j.Limit = &r.Limit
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
// that it does not explain, and which properties are violated or can be violated later.
func (m matchResult) addMatchingRun(j *MatchJSON, f match.Fit) {
	linkTo := func(schedule engine.Schedule) *string {
		link := m.link(schedule)
		return &link
	}
	j.Link = linkTo(f.Schedule)
	j.Missing = f.Missing
	j.Every = f.Every
	j.Only = f.Only
	j.Values = runjson.Some(f.Values)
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
		j.SetAside = append(j.SetAside, matchQuoteJSON{l.Component, l.Entry.File, l.Entry.Line, logs.FormatTime(l.Entry.At), l.Times, l.Entry.Text})
	}
	for _, p := range f.Properties {
		v := matchVerdictJSON{Name: p.Name, Violated: p.Violated}
		if p.Violated == match.Some {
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
