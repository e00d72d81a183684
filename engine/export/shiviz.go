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
		r.out.print(shivizBreak + "\n=== " + r.at.Setup.Words() + " ===\n")
	}
	writeExecution(r.out, r.Run, append(r.statusLines(), r.orderWarningLines()...))
	if r.Second != nil {
		r.out.print("=== " + r.at.Second.Words() + " ===\n")
		writeExecution(r.out, r.Second, []string{statusLine(r.Second)})
	}
}

// writeExecution writes the events of one run. The format has no comments, so the last event
// carries the status.
func writeExecution(out *output, r *analysis.Run, statusLines []string) {
	s := r.Setup.Scenario()
	t := r.Trace
	status := " [" + sentences.Escape(strings.Join(statusLines, "] [")) + "]"
	if t.Len() == 0 {
		out.print(`start {"start":1} step 0 the start` + status + "\n")
	}
	out.expectRepeats(t, t.Len(), func(n int) int { return len(t.Words(n).Sentence) })
	hosts := newHostNames(s, t)
	clocksLeft := newClockBound(t, hosts)
	c := hostClocks{}
	needs := make([][]int, t.Len()+1)
	sent := sendingClocks{}
	if s.Origin != engine.OriginLog && !slices.ContainsFunc(t.Steps, func(s engine.Step) bool { return len(s.Effects.Transits) > 0 }) {
		// Only without a network: with one, a step that loses a message would seem to depend on its sender.
		needs = findDependencies(out, t)
	}
	after := make([]vectorClock, t.Len()+1) // for each step, the clock of its component after it
	happened := []int{0}                    // maps the step numbers of an opened log to those of this run
	for n := range out.steps(1, t.Len()) {
		at := hosts.of(t.Event(n).Component)
		var ownClock bool
		if s.Causes != nil && t.Steps[n].Happened() {
			var causes []int
			causes, ownClock = s.Causes(len(happened))
			for _, cause := range causes {
				needs[n] = append(needs[n], happened[cause])
			}
			happened = append(happened, n)
		}
		for _, needed := range needs[n] {
			c.mergeClock(at, after[needed])
		}
		paired := sent
		if ownClock { // the log's own clock is certain, while matching a receive to its send is a guess
			paired = sendingClocks{}
		}
		lines := c.eventsOfStep(s, hosts, t, n, paired)
		if ownClock {
			maps.Copy(sent, paired)
		}
		if n == t.Len() {
			lines[len(lines)-1].says += status
		}
		after[n] = c[at]
		clockSize := 0
		for _, l := range lines {
			clock := l.clock.String()
			out.print(fmt.Sprintf("%s %s step %d %s\n", l.host, clock, n, sentences.Escape(l.says)))
			if l.host == at {
				clockSize = len(clock)
			}
		}
		clocksLeft.takeStep(at, clockSize)
		out.expect(clocksLeft.total)
	}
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

// hostClocks holds the vector clock of each host.
type hostClocks map[string]vectorClock

// shivizEvent is a line of the log.
type shivizEvent struct {
	host  string
	clock vectorClock
	says  string
}

// tick advances the clock of a host, and returns the event at that time.
func (c hostClocks) tick(host, says string) shivizEvent {
	c[host] = c[host].advance(host)
	return shivizEvent{host, c[host], says}
}

// mergeClock merges the clock of a sender into that of a host.
func (c hostClocks) mergeClock(host string, sent vectorClock) {
	c[host] = c[host].merge(sent)
}

// sendingClocks holds the clock of each sender at the step in which it sent.
type sendingClocks map[sending]vectorClock

type sending struct {
	step int
	host string
}

// eventsOfStep returns the ShiViz lines of step n. The event's own line sends the event's messages, and receives
// the messages that arrive before it sends any. Every other send or receive gets a line of its own.
func (c hostClocks) eventsOfStep(s *engine.Scenario, hosts hostNames, t engine.Trace, n int, sent sendingClocks) []shivizEvent {
	at := hosts.of(t.Event(n).Component)
	passages := t.Passages(n)
	lines, clauses := c.followTransits(s, hosts, at, passages, sent)
	told := false
	tell := func() {
		if !told {
			says := t.Words(n).Sentence
			if said := stepRemarks(t, n); said != nil {
				says += " (" + strings.Join(said, "; ") + ")"
			}
			event := c.tick(at, strings.Join(append([]string{says}, clauses...), "; "))
			lines = append(lines, event)
			told = true
			if len(clauses) > 0 {
				sent[sending{n, at}] = event.clock
			}
		}
	}
	for _, m := range joinDeliveredMessages(passages) {
		from, to := hosts.of(m.From), hosts.of(m.To)
		if from == at {
			tell()
		} else {
			lines = append(lines, c.tick(from, "sends "+m.Text+" to "+to))
		}
		c.mergeClock(to, c[from])
		if to != at || told {
			lines = append(lines, c.tick(to, "gets "+m.Text+" from "+from))
		}
	}
	tell()
	return lines
}

// followTransits follows the messages of a step that spend time in a network. It returns the lines
// of other hosts, and what the line of the acting host has to say of them.
func (c hostClocks) followTransits(
	s *engine.Scenario, hosts hostNames, at string, passages []engine.Passage, sent sendingClocks,
) (lines []shivizEvent, clauses []string) {
	for _, p := range passages {
		if p.Phase == engine.Delivered {
			continue
		}
		from, to := hosts.of(p.Named().From), hosts.of(p.Named().To)
		switch {
		case p.Phase == engine.Received:
			c.mergeClock(to, sent[sending{p.Start, from}])
			if says := "gets " + p.Text + " from " + from; to == at || p.To == "" {
				clauses = append(clauses, says)
			} else {
				lines = append(lines, c.tick(to, says))
			}
		case p.Phase != engine.Sent:
			clauses = append(clauses, s.PassageLine(p))
		case from == at || p.From == "":
			clauses = append(clauses, "sends "+p.Text+" to "+to)
		default:
			lines = append(lines, c.tick(from, "sends "+p.Text+" to "+to))
			sent[sending{p.Step, from}] = lines[len(lines)-1].clock
		}
	}
	return lines, clauses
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
