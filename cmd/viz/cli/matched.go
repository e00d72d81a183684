package cli

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/match"
)

// matched is what a search for runs that fit a log has found.
type matched struct {
	lines  *match.Lines
	found  match.Found
	ahead  match.Ahead // of a run that fits
	setups int         // that can be searched
	base   string      // in front of links
}

// notes tells how much of the logs was read, and what is unusual in them.
func (m matched) notes() string {
	var out page
	for _, c := range m.lines.Counts() {
		out.line(c.Sentence())
	}
	for _, note := range m.lines.Notes() {
		out.line("! ", note)
	}
	return out.String() + "\n"
}

// text is the run beside the lines of the logs, or where the logs stop to fit.
func (m matched) text() string {
	var out page
	out.line(m.found.Setup.Scenario().ID, " · setup ", m.found.Setup.Words(), "\n")
	if m.found.Fit != nil {
		m.fit(&out, *m.found.Fit)
	} else {
		m.stops(&out)
	}
	out.line("\n", m.found.Sentence(m.setups))
	if quiet := m.lines.Quiet(); quiet != nil {
		out.line("\nThese loggers write more lines that the model knows, at DEBUG:\n  ", strings.Join(quiet, "\n  "))
	}
	return out.String()
}

// fit prints a run that fits, what holds in all such runs, and what can follow.
func (m matched) fit(out *page, f match.Fit) {
	t := engine.Replay(m.found.Setup.Machine(), f.Schedule)
	for n := 1; n <= t.Len(); n++ {
		out.line(fmt.Sprintf("%3d  %s  %s", n, t.Event(n).Code, t.Words(n).Sentence))
		for _, l := range f.Lines {
			if l.Step == n {
				out.line("       ", map[bool]string{true: "✕ "}[l.Entry == nil], l.Sentence())
			}
		}
	}
	out.line("\n", m.link(f.Schedule))
	if len(f.Values) > 0 {
		out.line("\nIn the model, and in the log")
		var rows [][]string
		for _, v := range f.Values {
			rows = append(rows, []string{"  " + v.Kind, v.Model, v.Log})
		}
		out.columns(rows)
	}
	out.line("\n", f.Sentence())
	for _, p := range f.Properties {
		other := ""
		if p.Broken == match.Some {
			other = ": compare " + m.link(p.Other) + "\n    " + p.Tells()
		}
		out.line(map[match.Share]string{match.All: "✕ ", match.Some: "? ", match.None: "✓ "}[p.Broken], p.Sentence(), other)
	}
	out.line("\n", m.ahead.Sentence())
	for _, d := range m.ahead.Dangers {
		out.line("✕ ", d.Sentence(), ": ", m.link(d.Schedule))
	}
}

// stops prints the runs that come furthest, and the lines that cannot follow.
func (m matched) stops(out *page) {
	out.line(m.found.Answer(), ".")
	if names := m.lines.Several(); names != nil {
		out.line("They are about ", strings.Join(names, " and "), ". Try one of them: --about ", names[0])
	}
	for _, s := range m.found.Stops {
		out.line("\n", m.link(s.Schedule), "\n  ", s.Sentence())
		for _, n := range s.Next {
			out.line("✕ ", n.Sentence(), "\n    ", strings.Join(n.Why, "\n    "))
		}
	}
}

// link is the link of a run.
func (m matched) link(schedule engine.Schedule) string {
	at := address.Of(m.found.Setup.Scenario(), m.found.Setup, schedule)
	if len(schedule) > address.MaxEvents || len(at.Stamped("0000").String()) > address.MaxLength {
		return "this run is too long for a link"
	}
	return replay(at, m.base).link
}
