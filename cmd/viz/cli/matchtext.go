package cli

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/match"
)

// matchResult is the result of a search for runs that fit a set of logs.
type matchResult struct {
	lines  *match.Lines
	found  match.Found
	ahead  match.Ahead // what can follow the run that fits
	setups int         // number of candidate setups
	base   string      // prefix of links
}

// formatNotes returns how much of each log was read, and any warnings.
func (m matchResult) formatNotes() string {
	var out textBuilder
	for _, c := range m.lines.Counts() {
		out.writeLine(c.Sentence())
	}
	for _, note := range m.lines.Notes() {
		out.writeLine("! ", note)
	}
	return out.String() + "\n"
}

// text formats the run beside the log lines, or the point at which no run fits.
func (m matchResult) text() string {
	var out textBuilder
	out.writeLine(m.found.Setup.Scenario().ID, " · setup ", m.found.Setup.Words(), "\n")
	if m.found.Fit != nil {
		m.writeFit(&out, *m.found.Fit)
	} else {
		m.writeStops(&out)
	}
	out.writeLine("\n", m.found.Sentence(m.setups))
	if quiet := m.lines.Quiet(); quiet != nil {
		out.writeLine("\nThese loggers write more lines that the model knows, at DEBUG:\n  ", strings.Join(quiet, "\n  "))
	}
	return out.String()
}

// writeFit prints a run that fits, what holds in all such runs, and what can follow.
func (m matchResult) writeFit(out *textBuilder, f match.Fit) {
	t := engine.Replay(m.found.Setup.Machine(), f.Schedule)
	for n := 1; n <= t.Len(); n++ {
		out.writeLine(fmt.Sprintf("%3d  %s  %s", n, t.Event(n).Code, t.Words(n).Sentence))
		for _, l := range f.Lines {
			if l.Step == n {
				out.writeLine("       ", map[bool]string{true: "✕ "}[l.Entry == nil], l.Sentence())
			}
		}
	}
	out.writeLine("\n", m.link(f.Schedule))
	if len(f.Values) > 0 {
		out.writeLine("\nIn the model, and in the log")
		var rows [][]string
		for _, v := range f.Values {
			rows = append(rows, []string{"  " + v.Kind, v.Model, v.Log})
		}
		out.writeTable(rows)
	}
	out.writeLine("\n", f.Sentence())
	for _, p := range f.Properties {
		other := ""
		if p.Broken == match.Some {
			other = ": compare " + m.link(p.Other) + "\n    " + p.Tells()
		}
		out.writeLine(map[match.Share]string{match.All: "✕ ", match.Some: "? ", match.None: "✓ "}[p.Broken], p.Sentence(), other)
	}
	out.writeLine("\n", m.ahead.Sentence())
	for _, d := range m.ahead.Dangers {
		out.writeLine("✕ ", d.Sentence(), ": ", m.link(d.Schedule))
	}
}

// writeStops prints the runs that come furthest, and the lines that cannot follow.
func (m matchResult) writeStops(out *textBuilder) {
	out.writeLine(m.found.Answer(), ".")
	if names := m.lines.Several(); names != nil {
		out.writeLine("They are about ", strings.Join(names, " and "), ". Try one of them: --about ", names[0])
	}
	for _, s := range m.found.Stops {
		out.writeLine("\n", m.link(s.Schedule), "\n  ", s.Sentence())
		for _, n := range s.Next {
			out.writeLine("✕ ", n.Sentence(), "\n    ", strings.Join(n.Why, "\n    "))
		}
	}
}

// link returns the link to a run, or a notice if it would be too long.
func (m matchResult) link(schedule engine.Schedule) string {
	at := address.Of(m.found.Setup.Scenario(), m.found.Setup, schedule)
	if len(schedule) > address.MaxEvents || len(at.Stamped("0000").String()) > address.MaxLength {
		return "this run is too long for a link"
	}
	return replay(at, m.base).link
}
