package checkcmd

import (
	"fmt"
	"slices"
	"strings"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/explore"
	"interleave/engine/explore/ask"
	"interleave/engine/explore/results"
	"interleave/engine/report/assess"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
	"interleave/engine/verdict"
)

// Text formats the result for a terminal: the verdict of each property, the counterexamples and a
// conclusion. For --ask and for opened files it returns a shorter summary.
func (c checkResult) Text() string {
	var out app.TextBuilder
	s := c.at.Scenario
	r := c.result
	name := s.ID
	if setup := c.at.Setup.Label(); setup != "" {
		name += " · setup " + setup
	}
	if s.FromFile() {
		name = s.Issue
	}
	if n := len(c.at.Schedule); n > 0 {
		name += fmt.Sprintf(" · from step %d", n)
	}
	out.WriteEscaped(name)
	runarg.WriteFileWarnings(&out, c.at.Setup)
	switch {
	case c.question != nil:
		c.writeAskAnswer(&out)
		return out.String()
	case !traceinfo.Of(s).Origin.CanBranch(): // a file with a single run: print the verdict that the file states
		out.WriteEscaped(s.Title)
		out.WriteEscaped("status: ", analysis.Replay(address.Of(s, c.at.Setup, s.Run)).Summary())
		return out.String()
	case traceinfo.Of(s).Origin == traceinfo.OriginGraph:
		c.writeGraphSummary(&out)
		return out.String()
	}
	out.WriteLine(r.Summary(), "\n")
	var rows [][]string
	for _, a := range r.Answers {
		p := c.judge(a)
		if r.Simulation != nil && p.Kind == verdict.Safe {
			p.Sign = "·" // a tick would make random runs look like a proof
		}
		rows = append(rows, []string{p.Sign + " " + a.Name, p.Label, r.Sentence(a)})
	}
	out.WriteTable(rows)
	c.writeMeanings(&out)
	for _, group := range groupByRun(r.Answers) {
		c.writeExampleRun(&out, group)
	}
	c.writeSearchScope(&out)
	c.writeModelWarnings(&out)
	c.writeSimulationNote(&out)
	c.writeAbstractProof(&out)
	if hasPatchedNode(c.at.Setup) {
		out.WriteString(describePatch(s, c))
	}
	out.WriteLine("\n", c.conclusion())
	return out.String()
}

// writeMeanings writes the title of each property. The title states the condition, which the name does not.
func (c checkResult) writeMeanings(out *app.TextBuilder) {
	var rows [][]string
	for _, a := range c.result.Answers {
		if a.Title != "" {
			rows = append(rows, []string{"  " + a.Name, a.Title})
		}
	}
	if rows != nil {
		out.WriteLine("\nwhat the properties mean:")
		out.WriteTable(rows)
	}
}

// groupByRun groups the answers that have an example run. Violated properties with the same counterexample
// share a group, and every other answer is a group of its own.
func groupByRun(answers []explore.PropertyResult) (groups [][]explore.PropertyResult) {
	for _, a := range answers {
		if !a.HasSchedule() {
			continue
		}
		i := slices.IndexFunc(groups, func(g []explore.PropertyResult) bool {
			return a.Verdict == engine.Violated && g[0].Verdict == engine.Violated &&
				a.Finish == g[0].Finish && a.Loop == g[0].Loop && slices.Equal(a.Schedule, g[0].Schedule)
		})
		if i < 0 {
			i = len(groups)
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], a)
	}
	return groups
}

// writeSearchScope writes which cases the search has covered. It then lists the setups with other settings in
// which stored results show that the same version violates a property. It writes nothing unless the search passes.
func (c checkResult) writeSearchScope(out *app.TextBuilder) {
	if !c.passes() {
		return
	}
	scope := assess.Scope(c.at.Setup)
	var rows [][]string
	for _, f := range earlierFailures(c.at.Setup) {
		rows = append(rows, []string{"  " + f.Flag, f.Property, f.Settings})
	}
	if scope != "" {
		out.WriteLine("\nscope: ", scope)
	} else if rows != nil {
		out.WriteLine()
	}
	if rows != nil {
		out.WriteLine("earlier searches found that this version violates a property with other settings:")
		out.WriteTable(rows)
	}
}

// passes reports whether a complete search has found nothing against the setup.
func (c checkResult) passes() bool {
	return c.result.Simulation == nil && !c.isOpen() && !c.isViolated()
}

// writeAbstractProof names the properties that this check leaves unknown and an abstraction proves.
// It writes nothing if the check has found a violation.
func (c checkResult) writeAbstractProof(out *app.TextBuilder) {
	proof, _ := results.FindProof(c.at.Setup)
	var proved []string
	for _, a := range c.result.Answers {
		if a.Verdict == engine.Violated {
			return
		}
		if a.Verdict == engine.Unknown && a.Inapplicable == "" && proof.Proves(a.Name) {
			proved = append(proved, a.Name)
		}
	}
	if proved != nil {
		out.WriteLine("\nApart from this check, ", proof.Evidence(), " proves:\n", strings.Join(proved, ", "))
	}
}

// verdictPhrase returns the words that follow a property's name above its example, such as "is violated".
func (c checkResult) verdictPhrase(a explore.PropertyResult) string {
	p := c.judge(a)
	switch {
	case a.Verdict == engine.Reached:
		return "is reached " + c.result.Sentence(a)
	case p.Kind == verdict.Waiting:
		return p.Label
	case p.Kind == verdict.Inconclusive:
		return "is " + p.Label
	case a.Again:
		return "is never met again"
	case a.Kind == engine.KindEventually:
		return "is never met"
	case a.Optional:
		return "does not hold, but is not required in this setup"
	}
	return "is violated"
}

// writeExampleRun writes the verdict of each answer in the group, and the steps and link of the run
// that they share. It omits the steps if the run only shows that something is possible.
func (c checkResult) writeExampleRun(out *app.TextBuilder, group []explore.PropertyResult) {
	out.WriteLine()
	for _, a := range group {
		out.WriteLine(a.Name, " ", c.verdictPhrase(a))
	}
	a := group[0]
	if a.Verdict != engine.Reached {
		c.writeSteps(out, a, group...)
	}
	link, ok := c.answerLink(a)
	if !ok {
		link = "this run is too long for a link"
	}
	out.WriteLine(link) // without an indent: a terminal may wrap it, and it can still be copied
}

// writeSteps writes the events of the answer's run and how the run ends, and marks the events of a loop.
// decided holds the answers that share this run. Their reasons are written after the events, without
// duplicates.
func (c checkResult) writeSteps(out *app.TextBuilder, a explore.PropertyResult, decided ...explore.PropertyResult) {
	at := c.answerEndAddress(a)
	trace := engine.Replay(at.Setup.Machine(), at.Schedule)
	first := len(c.at.Schedule) + 1
	width := len(fmt.Sprint(trace.Len()))
	for n := first; n <= trace.Len(); n++ {
		mark := "  "
		if a.Loop >= 0 && n >= first+a.Loop {
			mark = "↻ "
		}
		words := trace.Words(n)
		out.WriteEscaped(fmt.Sprintf("%s%*d  %s", mark, width, n, app.PrefixWithEventCode(at.Scenario, trace.Event(n), words.Sentence)))
	}
	indent := strings.Repeat(" ", width+4)
	switch a.Finish {
	case engine.Loop:
		out.WriteLine(indent, fmt.Sprintf("and back to step %d, forever", first-1+a.Loop))
	case engine.DeadEnd:
		out.WriteLine(indent, "nothing more can happen")
	case engine.Standstill:
		var codes []string
		can, _ := trace.Next(trace.Len())
		for _, c := range can {
			codes = append(codes, c.Event.Code)
		}
		out.WriteLine(indent, "nothing more has to happen; only these events can: ", strings.Join(codes, ", "))
	}
	for i, property := range decided {
		if property.Reason != "" && !slices.ContainsFunc(decided[:i], func(o explore.PropertyResult) bool { return o.Reason == property.Reason }) {
			out.WriteLine(indent, c.judge(property).Sign, " ", property.Reason)
		}
	}
}

// conclusion sums a search up in one line, such as "failed: " and
// the names of the required properties that fail.
func (c checkResult) conclusion() string {
	var failed, open []string
	for _, a := range c.result.Answers {
		if p := c.judge(a); p.IsViolation() {
			failed = append(failed, a.Name)
		} else if p.IsOpen() {
			open = append(open, a.Name)
		}
	}
	switch {
	case failed != nil:
		return "failed: " + strings.Join(failed, ", ")
	case open != nil:
		return "unknown: " + strings.Join(open, ", ")
	case c.result.Simulation != nil:
		return "no required property was violated in " + explore.RandomRuns(c.result.Simulation.Runs)
	}
	return "no required property is violated in any of " + explore.FormatStates(c.result.States)
}

// writeGraphSummary writes the size of a state graph and the shortest paths to its terminal
// states. A graph has no properties.
func (c checkResult) writeGraphSummary(out *app.TextBuilder) {
	r := c.result
	size := r.Summary()
	if r.Complete {
		size = fmt.Sprintf("%s and %s events between them.", explore.FormatStates(r.States), explore.FormatNumber(r.Transitions))
		size += fmt.Sprintf(" The farthest state is %s away.", explore.Steps(r.Depth))
		if r.Ends == 0 {
			size += " Every state has a successor."
		}
	}
	out.WriteLine(size)
	out.WriteLine(sentences.Coverage(traceinfo.CoverageOf(c.at.Setup)))
	for _, a := range r.Answers {
		if a.Verdict != engine.Reached {
			continue
		}
		title := sentences.Escape(a.Title)
		if a.States > 1 {
			title += ": " + explore.FormatStates(a.States) + ". The nearest is"
		} else if a.Name == "dead-end" {
			title += ": 1 state,"
		}
		if len(a.Schedule) == 0 {
			out.WriteLine("\n", title, " at the start")
			continue
		}
		out.WriteLine("\n", title, " after ", explore.Steps(len(a.Schedule)), ":")
		c.writeSteps(out, a, a)
	}
	if status, ok := c.graphViolationStatus(); ok {
		out.WriteLine("\nstatus: ", sentences.Escape(status))
	}
}

// writeAskAnswer writes the question of --ask, its answer, and the example run if there is one.
func (c checkResult) writeAskAnswer(out *app.TextBuilder) {
	a := c.result.Answers[0]
	at := c.answerEndAddress(a) // the question is worded with the labels of this state
	out.WriteLine(sentences.Escape(c.question.Words(engine.Replay(at.Setup.Machine(), at.Schedule).View(at.Step))), "?\n")
	out.WriteEscaped(c.askAnswerSentence())
	if !a.HasSchedule() {
		return
	}
	if len(a.Schedule) > 0 {
		out.WriteLine()
		c.writeSteps(out, a)
	}
	if link, ok := c.answerLink(a); ok && !c.at.Scenario.FromFile() {
		out.WriteLine(link)
	}
}

// askAnswerSentence returns the answer to the question of --ask.
func (c checkResult) askAnswerSentence() string {
	if traceinfo.Of(c.at.Scenario).Origin.CanBranch() {
		return ask.SaysIn(c.at.Setup, c.result)
	}
	step := -1
	if a := c.result.Answers[0]; a.HasSchedule() {
		step = len(a.Schedule)
	}
	return c.question.AnswerRun(engine.Replay(c.at.Setup.Machine(), c.at.Scenario.Run), step)
}
