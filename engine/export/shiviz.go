package export

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
)

// The first two lines of a log that ShiViz opens are the expressions by which it reads the
// rest: a line, and what stands between two executions.
const (
	shivizLine  = `(?<host>\S+) (?<clock>{.*?}) step (?<step>\d+) (?<event>.*)`
	shivizBreak = `=== (?<trace>.*) ===`
)

// writeShiViz writes a run as a log with vector clocks. The clocks link the step that sends a message to the step
// that receives it. In a run without a network, they also link steps that depend on each other. If a line of an
// opened log has its own vector clock, only that clock counts. Two compared runs become two executions.
func writeShiViz(r *replayedRun) {
	r.out.print(shivizLine + "\n")
	if r.Second == nil {
		r.out.print("\n")
	} else {
		r.out.print(shivizBreak + "\n=== " + r.at.Setup.Label() + " ===\n")
	}
	writeExecution(r.out, r.Run, append(r.statusLines(), r.orderWarningLines()...))
	if r.Second != nil {
		r.out.print("=== " + r.at.Second.Label() + " ===\n")
		writeExecution(r.out, r.Second, []string{statusLine(r.Second)})
	}
}

// writeExecution writes the events of one run, or nothing if they exceed the limit. The format has no comments, so the
// last event carries the status.
func writeExecution(out *output, r *analysis.Run, statusLines []string) {
	t := r.Trace
	status := " [" + sentences.Escape(strings.Join(statusLines, "] [")) + "]"
	if t.Len() == 0 {
		out.print(`start {"start":1} step 0 the start` + status + "\n")
	}
	out.expectRepeats(t, t.Len(), func(n int) int { return len(t.Words(n).Sentence) })
	graph := linkEvents(out, r)
	var keys []string
	for _, host := range graph.sortedHosts() {
		keys = append(keys, marshal(host))
	}
	size := graph.measureClocks(out, keys)
	for i := range out.steps(0, len(graph.events)-1) {
		e := &graph.events[i]
		if e.isOwn {
			e.says = describeStep(t, e.step) + e.says
		}
		if i == len(graph.events)-1 {
			e.says += status
		}
		e.says = fmt.Sprintf(" step %d %s\n", e.step, sentences.Escape(e.says))
		size += len(e.host) + len(" ") + len(e.says)
		out.expect(size)
	}
	var line []byte
	for e, clock := range graph.clocks() {
		if out.hasStopped() {
			return
		}
		line = append(line[:0], e.host+" "...)
		line = clock.appendJSON(line, keys)
		out.print(string(line) + e.says)
	}
}

// describeStep returns the sentence of step n, with its remarks.
func describeStep(t engine.Trace, n int) string {
	says := t.Words(n).Sentence
	if remarks := stepRemarks(t, n); remarks != nil {
		says += " (" + strings.Join(remarks, "; ") + ")"
	}
	return says
}

// linkEvents returns the events of a run. If the output stops, it returns only the first of them.
func linkEvents(out *output, r *analysis.Run) *eventGraph {
	s := r.Setup.Scenario()
	t := r.Trace
	l := eventLinker{newEventGraph(), s, t, newHostNames(s, t)}
	needs := make([][]int, t.Len()+1)
	sent := sendingEvents{}
	if traceinfo.Of(s).Origin != traceinfo.OriginLog && !slices.ContainsFunc(t.Steps, func(s engine.Step) bool { return len(s.Effects.Transits) > 0 }) {
		// Only without a network: with one, a step that loses a message would seem to depend on its sender.
		needs = findDependencies(out, t)
	}
	lastEvents := make([]int, t.Len()+1) // for each step, the latest event of its component after it
	happened := []int{0}                 // maps the step numbers of an opened log to those of this run
	for n := range out.steps(1, t.Len()) {
		at := l.hosts.of(t.Event(n).Component)
		needed := needs[n]
		var ownClock bool
		if traceinfo.Of(s).Causes != nil && t.Steps[n].Happened() {
			var causes []int
			causes, ownClock = traceinfo.Of(s).Causes(len(happened))
			for _, cause := range causes {
				needed = append(needed, happened[cause])
			}
			happened = append(happened, n)
		}
		for _, step := range needed {
			if step > 0 { // the start has no event
				l.link(lastEvents[step], at)
			}
		}
		paired := sent
		if ownClock { // the log's own clock is certain, while matching a receive to its send is a guess
			paired = sendingEvents{}
		}
		l.addStep(n, paired)
		if ownClock {
			maps.Copy(sent, paired)
		}
		lastEvents[n] = l.latest(at)
	}
	return l.eventGraph
}

// hostNames maps each component of a run to its title as one word, which ShiViz needs.
type hostNames map[string]string

func newHostNames(s *engine.Scenario, t engine.Trace) hostNames {
	components := involvedComponents(s, t)
	titles := make([]string, len(components))
	for i, c := range components {
		titles[i] = s.TitleOf(c)
	}
	oneWord := func(title string) string {
		return cmp.Or(strings.Join(strings.Fields(sentences.Escape(title)), "-"), "-")
	}
	hosts := hostNames{}
	for i, name := range distinctNames(titles, oneWord) {
		hosts[components[i]] = name
	}
	return hosts
}

// of returns the host of a component. The unknown end of a message, such as "anyone", stays as it is.
func (h hostNames) of(component string) string { return cmp.Or(h[component], component) }

// An eventLinker turns the steps of a run into events.
type eventLinker struct {
	*eventGraph
	scenario *engine.Scenario
	trace    engine.Trace
	hosts    hostNames
}

// sendingEvents holds the event of each sender at the step in which it sent.
type sendingEvents map[sending]int

type sending struct {
	step int
	host string
}

// addStep adds the events of step n. The step's own event sends the step's messages, and receives the messages that
// arrive before it sends any. Every other send or receive gets an event of its own.
func (l *eventLinker) addStep(n int, sent sendingEvents) {
	at := l.hosts.of(l.trace.Event(n).Component)
	passages := l.trace.MessageEvents(n)
	clauses := l.followTransits(n, at, passages, sent)
	told := false
	tell := func() {
		if !told {
			own := l.add(shivizEvent{host: at, step: n, says: clauses, isOwn: true})
			told = true
			if clauses != "" {
				sent[sending{n, at}] = own
			}
		}
	}
	for _, m := range joinDeliveredMessages(passages) {
		from, to := l.hosts.of(m.From), l.hosts.of(m.To)
		if from == at {
			tell()
		} else {
			l.add(shivizEvent{host: from, step: n, says: "sends " + m.Text + " to " + to})
		}
		l.link(l.latest(from), to)
		if to != at || told {
			l.add(shivizEvent{host: to, step: n, says: "gets " + m.Text + " from " + from})
		}
	}
	tell()
}

// followTransits follows the messages of step n that spend time in a network. It adds the events of other hosts, and
// returns what the event of the acting host has to say of them.
func (l *eventLinker) followTransits(n int, at string, passages []engine.Passage, sent sendingEvents) string {
	var clauses strings.Builder
	for _, p := range passages {
		if p.Phase == engine.Delivered {
			continue
		}
		from, to := l.hosts.of(p.Named().From), l.hosts.of(p.Named().To)
		switch {
		case p.Phase == engine.Received:
			if send, isKnown := sent[sending{p.Start, from}]; isKnown {
				l.link(send, to)
			}
			if says := "gets " + p.Text + " from " + from; to == at || p.To == "" {
				clauses.WriteString("; " + says)
			} else {
				l.add(shivizEvent{host: to, step: n, says: says})
			}
		case p.Phase != engine.Sent:
			clauses.WriteString("; " + l.scenario.PassageLine(p))
		case from == at || p.From == "":
			clauses.WriteString("; sends " + p.Text + " to " + to)
		default:
			sent[sending{p.Step, from}] = l.add(shivizEvent{host: from, step: n, says: "sends " + p.Text + " to " + to})
		}
	}
	return clauses.String()
}

// joinDeliveredMessages returns the messages that arrive in the step that sends them. It joins consecutive messages
// that have the same sender and receiver.
func joinDeliveredMessages(passages []engine.Passage) []engine.Message {
	var out []engine.Message
	for _, p := range passages {
		if p.Phase != engine.Delivered {
			continue
		}
		m := p.Named()
		if last := len(out) - 1; last >= 0 && out[last].From == m.From && out[last].To == m.To {
			out[last].Text += ", " + m.Text
		} else {
			out = append(out, m)
		}
	}
	return out
}
