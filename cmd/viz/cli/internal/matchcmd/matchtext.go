package matchcmd

import (
	"fmt"
	"strings"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/match"
	"interleave/engine/sentences"
)

// matchResult is the result of a search for runs that fit a set of logs.
type matchResult struct {
	lines      *match.Lines
	found      match.Found
	ahead      match.Ahead // properties that can be violated after the matching run
	setupCount int         // number of candidate setups
	base       string      // prefix of links
}

// maxUnexplainedLines is how many unexplained log lines the text output lists.
const maxUnexplainedLines = 10

// Text formats the answer, the nodes, and then the run beside the log lines.
func (m matchResult) Text() string {
	var out app.TextBuilder
	m.writeAnswer(&out)
	m.writeNodes(&out)
	out.WriteLine("\n", m.found.Answer(), " · ", m.found.Setup.Scenario().ID, " · setup ", m.found.Setup.Label())
	if f := m.found.Fit; f != nil {
		if len(f.Schedule) > 0 {
			m.writeMatchingRun(&out, *f)
		}
		writeUnexplainedLines(&out, f.SetAside)
	}
	m.writePartialMatches(&out)
	out.WriteLine()
	out.WriteLine(m.found.Sentence(m.setupCount))
	if quiet := m.lines.Quiet(); quiet != nil {
		out.WriteLine("\nThese loggers write more lines that the model knows, at DEBUG:\n  ", strings.Join(quiet, "\n  "))
	}
	return out.String()
}

// writeAnswer writes whether the logs show the bug, the lines that are the evidence, and notes on
// anything unusual in the logs.
func (m matchResult) writeAnswer(out *app.TextBuilder) {
	out.WriteLine(m.found.Headline(), ".")
	d := m.found.Diagnosis
	if d.Reason != "" {
		out.WriteLine(d.Reason)
	}
	for _, s := range d.Lines {
		out.WriteLine("  ", match.Quote(s))
	}
	if d.Advice != "" {
		out.WriteLine("What would tell: ", d.Advice)
	}
	for _, note := range m.lines.Notes() {
		out.WriteLine("! ", sentences.Escape(note))
	}
}

// writeNodes lists the nodes with their files.
func (m matchResult) writeNodes(out *app.TextBuilder) {
	nodes := m.lines.Nodes()
	for i, c := range m.lines.Counts() {
		if i == 0 {
			out.WriteLine()
		}
		out.WriteLine(sentences.Escape(c.Sentence() + " · " + nodes[i].Sentence()))
	}
}

// writeUnexplainedLines lists the given log lines, which the matching run does not explain. After
// maxUnexplainedLines it only counts the rest.
func writeUnexplainedLines(out *app.TextBuilder, aside []match.Placed) {
	if len(aside) == 0 {
		return
	}
	out.WriteLine("\nSet aside, because the run does not explain them")
	for _, l := range aside[:min(len(aside), maxUnexplainedLines)] {
		out.WriteLine("  ", l.Sentence())
	}
	if len(aside) > maxUnexplainedLines {
		out.WriteLine(fmt.Sprintf("  and %d more, which --json lists", len(aside)-maxUnexplainedLines))
	}
}

// writeMatchingRun writes the run that matches the logs, the properties that matching runs violate, and the
// properties that can be violated afterwards.
func (m matchResult) writeMatchingRun(out *app.TextBuilder, f match.Fit) {
	t := engine.Replay(m.found.Setup.Machine(), f.Schedule)
	for n := 1; n <= t.Len(); n++ {
		out.WriteLine(fmt.Sprintf("%3d  %s  %s", n, t.Event(n).Code, t.Words(n).Sentence))
		for _, l := range f.Lines {
			if l.Step == n {
				out.WriteLine("       ", map[bool]string{true: "✕ "}[l.Entry == nil], l.Sentence())
			}
		}
	}
	out.WriteLine("\n", m.link(f.Schedule))
	if len(f.Values) > 0 {
		out.WriteLine("\nIn the model, and in the log")
		var rows [][]string
		for _, v := range f.Values {
			rows = append(rows, []string{"  " + v.Kind, v.Model, v.Log})
		}
		out.WriteTable(rows)
	}
	out.WriteLine("\n", f.Sentence())
	for _, p := range f.Violated() {
		other := ""
		if p.Violated == match.Some {
			other = ": compare " + m.link(p.Other) + "\n    " + p.Tells()
		}
		out.WriteLine(map[match.Share]string{match.All: "✕ ", match.Some: "? "}[p.Violated], p.Sentence(), other)
	}
	out.WriteLine("\n", m.ahead.Sentence(), map[bool]string{true: "."}[m.ahead.Dangers == nil])
	for _, d := range m.ahead.Dangers {
		out.WriteLine("✕ ", d.Sentence(), ": ", m.link(d.Schedule))
	}
}

// writePartialMatches writes, when no run matches the logs, a link to each closest run and the
// failure lines that it cannot explain.
func (m matchResult) writePartialMatches(out *app.TextBuilder) {
	for _, s := range m.found.Stops {
		out.WriteLine("\n", m.link(s.Schedule), "\n  ", s.Sentence())
		for _, n := range s.Next {
			out.WriteLine("✕ ", n.Sentence(), "\n    ", strings.Join(n.Why, "\n    "))
		}
	}
}

// link returns the link to a run, or a notice if it would be too long.
func (m matchResult) link(schedule engine.Schedule) string {
	at := address.Of(m.found.Setup.Scenario(), m.found.Setup, schedule)
	if len(schedule) > address.MaxEvents || len(at.Stamped("0000").String()) > address.MaxLength {
		return "this run is too long for a link"
	}
	return m.base + runarg.StampedLink(at)
}
