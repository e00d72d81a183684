package cli

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/runjson"
	"interleave/engine/sentences"
)

// text formats the steps and the state after them.
func (r stepResult) text() string {
	var out textBuilder
	s := r.at.Scenario
	switch {
	case s.FromFile():
		out.writeEscaped(s.Issue, " · ", s.Title)
		writeFileWarnings(&out, r.at.Setup)
	case r.at.Setup.Name() != "":
		out.writeLine(s.ID, " · setup ", r.at.Setup.Name())
	default:
		out.writeLine(s.ID, " · ", r.at.Setup.Words())
	}
	width := len(fmt.Sprint(r.at.Step))
	indent := strings.Repeat(" ", width+2)
	r.writeChangedRules(&out, indent, 0)
	for n := 1; n <= r.at.Step; n++ {
		message := r.run.Trace.Words(n).Sentence
		if reason := r.run.Trace.Steps[n].Reason; reason != "" {
			message = "did not happen: " + reason
		}
		out.writeEscaped(fmt.Sprintf("%*d  %s", width, n, prefixWithEventCode(s, r.run.Trace.Event(n), message)))
		for _, line := range s.Details(r.run.Trace, n) {
			out.writeEscaped(indent, "  ", line)
		}
		r.writeChangedRules(&out, indent+"  ", n)
	}
	r.writeMessagesInFlight(&out)
	r.writeState(&out)
	r.writeProperties(&out)
	r.writeNextEvents(&out)
	if ahead := runjson.Codes(r.at, r.at.Step); len(ahead) > 0 {
		out.writeLine("\n", sentences.Count(len(ahead), "event lies", "events lie"), " ahead: ", strings.Join(ahead, "."))
	}
	out.writeLine("\nstatus: ", sentences.Escape(r.run.Summary()))
	if v, ok := r.run.MainViolation(); ok && v.Reason != "" {
		out.writeEscaped(fmt.Sprintf("✕ step %d: %s", v.Step, v.Reason))
	}
	r.writeOutcome(&out)
	r.writeOutlook(&out)
	r.writeExitReason(&out)
	out.writeLine("\n", r.link)
	if r.at.Compares() {
		r.writeSetupComparison(&out)
	}
	return out.String()
}

// writeChangedRules lists the rules whose results step n has changed.
func (r stepResult) writeChangedRules(out *textBuilder, indent string, n int) {
	for _, rule := range r.run.Trace.Turned(n) {
		out.writeEscaped(indent, rule.String())
	}
}

// writeSetupComparison writes how the same events run differently in r.at.Second, the setup that the
// link compares with: the first difference, the broken rules, the ending and the differing values.
func (r stepResult) writeSetupComparison(out *textBuilder) {
	j := runjson.NewWith(r.at, r.run, r.link, nil, nil).Second
	words := r.at.Second.Words()
	if words == "" {
		words = "with the default versions and settings"
	}
	out.writeLine("\nthe same run, ", words)
	if j.Parts == nil {
		out.writeLine("  ", sentences.NoDifference)
	} else {
		out.writeLine(fmt.Sprintf("  first difference: step %d. %s", j.Parts.Step, j.Parts.Says))
	}
	for _, b := range j.Broken {
		out.writeLine(fmt.Sprintf("  ✕ %s since step %d: %s", b.Name, b.Step, b.Reason))
	}
	out.writeLine("  status: ", r.run.Second.Summary())
	if endings := r.told.Second.Endings(); endings != nil {
		writeEnding(out, "  ", endings[0])
		r.writeFailingOrder(out, "    ", r.told.Second)
	}
	var rows [][]string
	for _, c := range j.Cells {
		rows = append(rows, []string{"  ≠ " + c.Key, c.A, c.B})
	}
	out.writeTable(rows)
	out.writeLine("\n", j.Link)
}

// writeState writes the state. Components of one kind get a column each, and rows in which they
// differ are marked.
func (r stepResult) writeState(out *textBuilder) {
	for _, kind := range r.view.Kinds() {
		out.writeLine()
		panels, rows := r.view.Aligned(kind)
		if len(panels) == 1 {
			for _, c := range (engine.View{Panels: panels}).Values() {
				out.writeEscaped("  ", c.Key, " = ", c.Value)
			}
			continue
		}
		head := []string{"  " + kind}
		for _, p := range panels {
			head = append(head, p.Title)
		}
		table := [][]string{head}
		for _, row := range rows {
			cells := []string{map[bool]string{true: "≠ ", false: "  "}[row.Differs] + row.Key}
			for _, c := range row.Cells {
				cells = append(cells, c.Value)
			}
			table = append(table, cells)
		}
		out.writeTable(table)
	}
}

func (r stepResult) writeProperties(out *textBuilder) {
	verdicts := r.run.Trace.Steps[r.at.Step].Verdicts
	if len(verdicts) == 0 {
		return
	}
	out.writeLine("\nrules")
	var rows [][]string
	for _, v := range verdicts {
		if v.Kind == engine.KindEventually && v.Outcome != engine.Broken {
			v.Outcome, v.Reason = r.liveness.verdictAndReason(v)
		}
		sign, word := verdictSignAndWord(v.Outcome, v.Unpromised)
		rows = append(rows, []string{signIfApplicable(sign, v.Inapplicable) + v.Property, word, v.Reason})
	}
	out.writeTable(rows)
}

// writeNextEvents lists the events that can happen now, and why the others cannot.
func (r stepResult) writeNextEvents(out *textBuilder) {
	origin := r.at.Scenario.Origin
	if !origin.CanBranch() {
		out.writeLine()
		out.writeEscaped(strings.TrimSpace("Other orders of events are not in this file. " + r.at.Scenario.Mechanic))
		return
	}
	var enabled, blocked [][]string
	can, cannot := r.run.Trace.Next(r.at.Step)
	for _, c := range can {
		enabled = append(enabled, []string{"  " + c.Event.Code, c.Words.Sentence})
	}
	for _, c := range cannot {
		blocked = append(blocked, []string{"  " + c.Event.Code, c.Words.Sentence, c.Reason})
	}
	out.writeLine("\nwhat can happen next")
	if enabled == nil && origin == engine.OriginGraph {
		out.writeLine("  ", sentences.NoSuccessor)
	} else if enabled == nil {
		out.writeLine("  nothing")
	}
	out.writeTable(enabled)
	if blocked != nil {
		out.writeLine("\ncannot happen now")
		out.writeTable(blocked)
	}
}

// writeMessagesInFlight lists the newest messages that are still in the network.
func (r stepResult) writeMessagesInFlight(out *textBuilder) {
	const maxListed = 20
	flights := r.run.Trace.InFlight(r.at.Step)
	if len(flights) == 0 {
		return
	}
	out.writeLine("\n", sentences.Count(len(flights), "message is", "messages are"), " still in flight:")
	if older := len(flights) - maxListed; older > 0 {
		out.writeLine("  ", sentences.Count(older, "older one", "older ones"), ", and")
		flights = flights[older:]
	}
	for _, f := range flights {
		out.writeEscaped("  ", r.at.Scenario.Sent(f.Named()), " (", f.Since(), ")")
	}
}
