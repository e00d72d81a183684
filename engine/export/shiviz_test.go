package export_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

// An execution is one run in a ShiViz log.
type execution struct {
	label  string
	events map[string][]logEvent // The key is the host.
	edges  []logEdge
}

type logEvent struct {
	hostStep
	clock map[string]int
}

type hostStep struct {
	host string
	step int
}

// A logEdge is an arrow between two hosts that no chain of other events implies.
type logEdge struct{ from, to hostStep }

// parseShiViz reads a log by the expressions in its header: the first line matches an event,
// and the second, unless empty, the start of an execution. It is stricter than ShiViz, which
// skips lines that do not match and accepts an effect before its cause.
func parseShiViz(log string) ([]*execution, error) {
	lines := strings.Split(strings.TrimSuffix(log, "\n"), "\n")
	if len(lines) < 3 {
		return nil, errors.New("the log has no events")
	}
	event, err := compileHeader(lines[0], "host", "clock", "event", "step")
	if err != nil {
		return nil, err
	}
	var runs []*execution
	var delimiter *regexp.Regexp
	if lines[1] == "" {
		runs = append(runs, &execution{events: map[string][]logEvent{}})
	} else if delimiter, err = compileHeader(lines[1], "trace"); err != nil {
		return nil, err
	}
	for _, line := range lines[2:] {
		if delimiter != nil && delimiter.MatchString(line) {
			label := delimiter.ReplaceAllString(line, "$trace")
			if slices.ContainsFunc(runs, func(x *execution) bool { return x.label == label }) {
				return nil, fmt.Errorf("two executions have the label %q", label)
			}
			runs = append(runs, &execution{label: label, events: map[string][]logEvent{}})
			continue
		}
		if len(runs) == 0 {
			return nil, fmt.Errorf("%q is in no execution", line)
		}
		e, err := parseLogEvent(event, line)
		if err == nil {
			err = runs[len(runs)-1].add(e)
		}
		if err != nil {
			return nil, fmt.Errorf("%q: %w", line, err)
		}
	}
	if slices.ContainsFunc(runs, func(x *execution) bool { return len(x.events) == 0 }) {
		return nil, errors.New("an execution has no events")
	}
	return runs, nil
}

// compileHeader compiles a header line, which must name the groups in JavaScript's syntax.
func compileHeader(line string, groups ...string) (*regexp.Regexp, error) {
	for _, group := range groups {
		if !strings.Contains(line, "(?<"+group+">") {
			return nil, fmt.Errorf("the header has no group %s", group)
		}
	}
	return regexp.Compile("^" + line + "$")
}

func parseLogEvent(pattern *regexp.Regexp, line string) (logEvent, error) {
	match := pattern.FindStringSubmatch(line)
	if match == nil {
		return logEvent{}, errors.New("the header does not match")
	}
	step, err := strconv.Atoi(match[pattern.SubexpIndex("step")])
	if err != nil {
		return logEvent{}, err
	}
	e := logEvent{hostStep: hostStep{match[pattern.SubexpIndex("host")], step}}
	if err := json.Unmarshal([]byte(match[pattern.SubexpIndex("clock")]), &e.clock); err != nil {
		return logEvent{}, fmt.Errorf("malformed clock: %w", err)
	}
	return e, nil
}

// add appends an event that follows the rules of vector clocks: each host counts its events
// from 1, each entry names an earlier event, and the clock covers the clocks of those events.
func (x *execution) add(e logEvent) error {
	got := e.clock[e.host]
	if want := len(x.events[e.host]) + 1; got != want {
		return fmt.Errorf("its own time is %d, want %d", got, want)
	}
	var causes []logEvent
	for host, time := range e.clock {
		if host == e.host {
			time--
			if time == 0 {
				continue
			}
		}
		if time < 1 || time > len(x.events[host]) {
			return fmt.Errorf("%s has no event %d", host, time)
		}
		causes = append(causes, x.events[host][time-1])
	}
	for _, cause := range causes {
		for host, time := range cause.clock {
			if e.clock[host] < time {
				return fmt.Errorf("the clock forgets event %d of %s", time, host)
			}
		}
		implied := slices.ContainsFunc(causes, func(other logEvent) bool {
			return other.host != cause.host && other.clock[cause.host] >= cause.clock[cause.host]
		})
		if cause.host != e.host && !implied {
			x.edges = append(x.edges, logEdge{cause.hostStep, e.hostStep})
		}
	}
	x.events[e.host] = append(x.events[e.host], e)
	return nil
}

// TestShiViz checks that each log is valid and has every step, and that the edges within
// a step are exactly its messages. Other edges lead to a later step.
func TestShiViz(t *testing.T) {
	eachReport(t, func(t *testing.T, a address.Address, trace engine.Trace) {
		log := file(t, "shiviz", a).Content
		runs, err := parseShiViz(log)
		if err != nil || len(runs) != 1 {
			t.Fatalf("got %d executions and %v, want one:\n%s", len(runs), err, log)
		}
		host := func(component string) string { return strings.ReplaceAll(a.Scenario.TitleOf(component), " ", "-") }
		sent := map[logEdge]bool{}
		drawn := map[logEdge]bool{}
		for n := 1; n <= trace.Len(); n++ {
			actor := host(trace.Event(n).Component)
			if !slices.ContainsFunc(runs[0].events[actor], func(e logEvent) bool { return e.step == n }) {
				t.Errorf("%s has no event for step %d", actor, n)
			}
			for _, m := range trace.Steps[n].Effects.Messages {
				if m.From != m.To {
					sent[logEdge{hostStep{host(m.From), n}, hostStep{host(m.To), n}}] = true
				}
			}
		}
		for _, edge := range runs[0].edges {
			if edge.from.step >= edge.to.step {
				drawn[edge] = true
			}
		}
		if !maps.Equal(drawn, sent) {
			t.Errorf("the edges are\n%v, but the messages are\n%v", drawn, sent)
		}
	})
}

func TestShiVizTwoRuns(t *testing.T) {
	log := file(t, "shiviz", at(t, "hdds-16810", "p=report&w=patched")).Content
	runs, err := parseShiViz(log)
	if err != nil {
		t.Fatalf("parsing the log failed: %v\n%s", err, log)
	}
	var labels []string
	for _, run := range runs {
		labels = append(labels, run.label)
	}
	if want := []string{"shipped", "patched"}; !slices.Equal(labels, want) {
		t.Errorf("the log has the executions %q, want %q", labels, want)
	}
}

// TestShiVizRules breaks a valid log in one place after another, to show that parseShiViz notices.
func TestShiVizRules(t *testing.T) {
	const valid = `(?<host>\S+) (?<clock>{.*?}) step (?<step>\d+) (?<event>.*)
=== (?<trace>.*) ===
=== one ===
a {"a":1} step 1 sends
b {"a":1,"b":1} step 1 forwards
c {"a":1,"b":1,"c":1} step 2 gets
b {"a":1,"b":2} step 3 rests
=== two ===
d {"d":1} step 1 rests
`
	runs, err := parseShiViz(valid)
	if err != nil {
		t.Fatal(err)
	}
	if want := []logEdge{{hostStep{"a", 1}, hostStep{"b", 1}}, {hostStep{"b", 1}, hostStep{"c", 2}}}; !slices.Equal(runs[0].edges, want) {
		t.Errorf("the edges are %v, want %v", runs[0].edges, want)
	}
	for _, c := range []struct{ name, old, new, want string }{
		{"missing group", "<clock>", "<time>", "no group clock"},
		{"group in Go's syntax", "?<host>", "?P<host>", "no group host"},
		{"malformed header", `\S+`, `(\S+`, "missing closing )"},
		{"missing label", "=== one ===\n", "", "in no execution"},
		{"repeated label", "two", "one", "two executions"},
		{"empty execution", "=== two", "=== empty ===\n=== two", "no events"},
		{"space in a host", "\nd ", "\nd 1 ", "does not match"},
		{"line break in a text", "sends", "sends\nmore", "does not match"},
		{"clock is no JSON", `{"d":1}`, `{d:1}`, "malformed clock"},
		{"no own time", `{"d":1}`, `{}`, "own time is 0, want 1"},
		{"late start", `{"d":1}`, `{"d":2}`, "own time is 2, want 1"},
		{"skipped time", `"b":2`, `"b":3`, "own time is 3, want 2"},
		{"repeated time", `"b":2`, `"b":1`, "own time is 1, want 2"},
		{"host of another execution", `{"d":1}`, `{"a":1,"d":1}`, "a has no event 1"},
		{"unknown event", `"a":1,"b":2`, `"a":2,"b":2`, "a has no event 2"},
		{"cycle", `{"a":1}`, `{"a":1,"b":1}`, "b has no event 1"},
		{"clock runs backwards", `"a":1,"b":2`, `"b":2`, "forgets event 1 of a"},
		{"not transitive", `"a":1,"b":1,"c":1`, `"b":1,"c":1`, "forgets event 1 of a"},
	} {
		if _, err := parseShiViz(strings.Replace(valid, c.old, c.new, 1)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", c.name, err, c.want)
		}
	}
}
