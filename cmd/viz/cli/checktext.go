package cli

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/ask"
	"interleave/engine/explore"
)

// text is the search for readers: each answer, the runs that break rules, and
// the result of it all.
func (c check) text() string {
	var out page
	s, r := c.at.Scenario, c.result
	name := s.ID + " · setup " + c.at.Setup.Words()
	if s.FromFile() {
		name = s.Issue
	}
	if n := len(c.at.Schedule); n > 0 {
		name += fmt.Sprintf(" · from step %d", n)
	}
	out.line(name)
	switch {
	case c.question != nil:
		c.answer(&out)
		return out.String()
	case s.Graph != "":
		c.graph(&out)
		return out.String()
	}
	out.line(r.Summary(), "\n")
	var rows [][]string
	for _, a := range r.Answers {
		sign, word := judged(a.Verdict, a.Unpromised)
		rows = append(rows, []string{sign + a.Name, word, r.Sentence(a)})
	}
	out.columns(rows)
	for _, a := range r.Answers {
		if a.Found() {
			c.example(&out, a)
		}
	}
	out.line("\n", conclusion(r))
	return out.String()
}

// example is the run that decides about a rule, with its link. For one that
// reaches something the link is enough.
func (c check) example(out *page, a explore.Answer) {
	says := "is broken"
	switch {
	case a.Verdict == engine.Reached:
		says = "is reached " + c.result.Sentence(a)
	case a.Again:
		says = "is never met again"
	case a.Kind == engine.KindEventually:
		says = "is never met"
	case a.Unpromised:
		says = "does not hold, and nobody promises it in this setup"
	}
	out.line("\n", a.Name, " ", says)
	if a.Verdict != engine.Reached {
		c.steps(out, a)
	}
	link, ok := c.link(a)
	if !ok {
		link = "this run is too long for a link"
	}
	out.line(link) // without an indent: a terminal may wrap it, and it can still be copied
}

// steps lists the events of an answer, and what happens after them. A mark is
// before the events that repeat.
func (c check) steps(out *page, a explore.Answer) {
	at := c.end(a)
	trace := engine.Replay(at.Setup.Machine(), at.Schedule)
	first, width := len(c.at.Schedule)+1, len(fmt.Sprint(trace.Len()))
	for n := first; n <= trace.Len(); n++ {
		mark := "  "
		if a.Loop >= 0 && n >= first+a.Loop {
			mark = "↻ "
		}
		out.line(fmt.Sprintf("%s%*d  %s  %s", mark, width, n, trace.Event(n).Code, trace.Words(n).Sentence))
	}
	indent := strings.Repeat(" ", width+4)
	switch a.Finish {
	case explore.Loop:
		out.line(indent, fmt.Sprintf("and back to step %d, for ever", first-1+a.Loop))
	case explore.DeadEnd:
		out.line(indent, "nothing more can happen")
	case explore.Standstill:
		var codes []string
		can, _ := trace.Next(trace.Len())
		for _, c := range can {
			codes = append(codes, c.Event.Code)
		}
		out.line(indent, "nothing more has to happen: nobody owes ", strings.Join(codes, ", "))
	}
	if a.Reason != "" {
		sign, _ := judged(a.Verdict, a.Unpromised)
		out.line(indent, sign, a.Reason)
	}
}

// conclusion is the result of a search on one line.
func conclusion(r explore.Result) string {
	var failed, unknown []string
	for _, a := range r.Answers {
		switch {
		case defect(a):
			failed = append(failed, a.Name)
		case a.Verdict == engine.Unknown:
			unknown = append(unknown, a.Name)
		}
	}
	switch {
	case failed != nil:
		return "failed: " + strings.Join(failed, ", ")
	case unknown != nil:
		return "unknown: " + strings.Join(unknown, ", ")
	}
	return "nothing is broken: " + explore.Number(r.States) + " states, all of them"
}

// graph tells how large a state graph is, and the shortest ways to its ends. A
// graph has no rules.
func (c check) graph(out *page) {
	r := c.result
	size := r.Summary()
	if r.Complete {
		size = fmt.Sprintf("%s and %s events between them. The farthest state is %s away.", explore.States(r.States), explore.Number(r.Transitions), explore.Steps(r.Depth))
		if r.Ends == 0 {
			size += " Something can always happen."
		}
	}
	out.line(size)
	for _, what := range c.at.Scenario.LeavesOut {
		out.line(what)
	}
	for _, a := range r.Answers {
		if a.Verdict != engine.Reached {
			continue
		}
		title := a.Title
		if a.States > 1 {
			title += " in " + explore.States(a.States) + ". The nearest is"
		}
		if len(a.Schedule) == 0 {
			out.line("\n", title, " at the start")
			continue
		}
		out.line("\n", title, " after ", explore.Steps(len(a.Schedule)), ":")
		c.steps(out, a)
	}
}

// answer prints the question of --ask with its answer, and a run that shows it.
func (c check) answer(out *page) {
	a := c.result.Answers[0]
	at := c.end(a) // there the values in question have their words
	out.line(c.question.Words(engine.Replay(at.Setup.Machine(), at.Schedule).View(at.Step)), "?\n")
	out.line(c.sentence())
	if !a.Found() {
		return
	}
	if len(a.Schedule) > 0 {
		out.line()
		c.steps(out, a)
	}
	if link, ok := c.link(a); ok && !c.at.Scenario.FromFile() {
		out.line(link)
	}
}

// sentence is the answer to the question of --ask.
func (c check) sentence() string {
	a := c.result.Answers[0]
	switch {
	case c.at.Scenario.Recorded != "" && a.Found():
		return ask.Recorded(len(a.Schedule))
	case c.at.Scenario.Recorded != "":
		return ask.Recorded(-1)
	case a.Found() || a.Reason == "":
		return ask.Says(c.result)
	}
	return ask.Says(c.result) + " " + a.Reason
}
