package cli

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/match"
	"interleave/engine/sentences"
)

// matchResult is the result of a search for runs that fit a set of logs.
type matchResult struct {
	lines      *match.Lines
	found      match.Found
	ahead      match.Ahead // rules that can break after the matching run
	setupCount int         // number of candidate setups
	base       string      // prefix of links
}

// maxUnexplainedLines is how many unexplained log lines the text output lists.
const maxUnexplainedLines = 10

// text formats the answer, the nodes, and then the run beside the log lines.
func (m matchResult) text() string {
	var out textBuilder
	m.writeAnswer(&out)
	m.writeNodes(&out)
	out.writeLine("\n", m.found.Answer(), " · ", m.found.Setup.Scenario().ID, " · setup ", m.found.Setup.Words())
	if f := m.found.Fit; f != nil {
		if len(f.Schedule) > 0 {
			m.writeMatchingRun(&out, *f)
		}
		writeUnexplainedLines(&out, f.SetAside)
	}
	m.writePartialMatches(&out)
	out.writeLine()
	out.writeLine(m.found.Sentence(m.setupCount))
	if quiet := m.lines.Quiet(); quiet != nil {
		out.writeLine("\nThese loggers write more lines that the model knows, at DEBUG:\n  ", strings.Join(quiet, "\n  "))
	}
	return out.String()
}

// writeAnswer writes whether the logs show the bug, the lines that are the evidence, and notes on
// anything unusual in the logs.
func (m matchResult) writeAnswer(out *textBuilder) {
	out.writeLine(m.found.Headline(), ".")
	d := m.found.Diagnosis
	if d.Reason != "" {
		out.writeLine(d.Reason)
	}
	for _, s := range d.Lines {
		out.writeLine("  ", match.Quote(s))
	}
	if d.Advice != "" {
		out.writeLine("What would tell: ", d.Advice)
	}
	for _, note := range m.lines.Notes() {
		out.writeLine("! ", sentences.Escape(note))
	}
}

// writeNodes lists the nodes with their files.
func (m matchResult) writeNodes(out *textBuilder) {
	nodes := m.lines.Nodes()
	for i, c := range m.lines.Counts() {
		if i == 0 {
			out.writeLine()
		}
		out.writeLine(sentences.Escape(c.Sentence() + " · " + nodes[i].Sentence()))
	}
}

// writeUnexplainedLines lists the given log lines, which the matching run does not explain. After
// maxUnexplainedLines it only counts the rest.
func writeUnexplainedLines(out *textBuilder, aside []match.Placed) {
	if len(aside) == 0 {
		return
	}
	out.writeLine("\nSet aside, because the run does not explain them")
	for _, l := range aside[:min(len(aside), maxUnexplainedLines)] {
		out.writeLine("  ", l.Sentence())
	}
	if len(aside) > maxUnexplainedLines {
		out.writeLine(fmt.Sprintf("  and %d more, which --json lists", len(aside)-maxUnexplainedLines))
	}
}

// writeMatchingRun writes the run that matches the logs, the rules that matching runs break, and the
// rules that can break afterwards.
func (m matchResult) writeMatchingRun(out *textBuilder, f match.Fit) {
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
	for _, p := range f.Broken() {
		other := ""
		if p.Broken == match.Some {
			other = ": compare " + m.link(p.Other) + "\n    " + p.Tells()
		}
		out.writeLine(map[match.Share]string{match.All: "✕ ", match.Some: "? "}[p.Broken], p.Sentence(), other)
	}
	out.writeLine("\n", m.ahead.Sentence(), map[bool]string{true: "."}[m.ahead.Dangers == nil])
	for _, d := range m.ahead.Dangers {
		out.writeLine("✕ ", d.Sentence(), ": ", m.link(d.Schedule))
	}
}

// writePartialMatches writes, when no run matches the logs, a link to each closest run and the
// failure lines that it cannot explain.
func (m matchResult) writePartialMatches(out *textBuilder) {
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
	return m.base + stampedLink(at)
}
