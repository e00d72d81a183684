package export_test

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
)

// loopingRun goes round a graph of two states, in which one variable is 0 or 1.
func loopingRun(t *testing.T, action, variable string, steps int) address.Address {
	const graph = `strict digraph DiskGraph {
subgraph cluster_graph {
1 [label="/\\ %[2]s = 0\n/\\ y = 1",style = filled];
1 -> 2 [label="%[1]s"];
2 [label="/\\ %[2]s = 1\n/\\ y = 1"];
2 -> 1 [label="%[1]s"];
}
}`
	a := openedRun(t, fmt.Sprintf(graph, action, variable))
	first := a.Setup.Machine().Events()[0].Event
	return address.Of(a.Scenario, a.Setup, slices.Repeat(engine.Schedule{first}, steps))
}

// relayLog passes a message round a ring, so that each process soon has all others in its vector clock.
func relayLog(processes, lines int) string {
	return logOf(lines, func(i int) string {
		const format = `{"node": "n%d", "event": %q, "msg": {"type": "Ping", "src": "n%d", "dest": "n%d", "id": %d}}`
		id := i / 2
		from, to := id%processes, (id+1)%processes
		if i%2 == 0 {
			return fmt.Sprintf(format, from, "send", from, to, id)
		}
		return fmt.Sprintf(format, to, "recv", from, to, id)
	})
}

// Each of these exports is many times as large as its file.
func TestGrowingExportIsRefusedEarly(t *testing.T) {
	const steps = 400
	long := strings.Repeat("x", 3000)
	for _, c := range []struct {
		name    string
		run     address.Address
		formats []string
	}{
		{name: "long action", run: loopingRun(t, "Go("+long+")", "x", steps), formats: []string{"text", "jira", "markdown", "repro", "shiviz", "html"}},
		{name: "long variable", run: loopingRun(t, "Go", long, steps), formats: []string{"text", "jira", "markdown", "repro", "html"}},
		{name: "long clocks", run: openedRun(t, relayLog(20, 5*steps)), formats: []string{"shiviz"}},
	} {
		described := 0
		watched := watchedMachine{c.run.Setup.Machine(), func() { described++ }}
		c.run.Scenario.Build = func(engine.Setup) engine.Machine { return watched }
		for _, name := range c.formats {
			t.Run(c.name+"/"+name, func(t *testing.T) {
				f, _ := export.Find(name)
				size := len(write(t, f, export.Source{At: c.run}).Content)
				if _, err := f.Write(t.Context(), io.Discard, export.Source{At: c.run, MaxBytes: size}); err != nil {
					t.Errorf("it is refused at its own size: %v", err)
				}
				described = 0
				if _, err := f.Write(t.Context(), io.Discard, export.Source{At: c.run, MaxBytes: size / 3}); !errors.Is(err, export.ErrTooLarge) {
					t.Errorf("at a third of its size, the error is %v, want ErrTooLarge", err)
				}
				if described > 50 {
					t.Errorf("%d steps are described before the refusal, want at most 50", described)
				}
			})
		}
	}
}

func TestListOfStepsIsNotBuiltBeyondLimit(t *testing.T) {
	const steps = 1000
	a := openedRun(t, fleetLog(3, steps))
	described := 0
	watched := watchedMachine{a.Setup.Machine(), func() { described++ }}
	a.Scenario.Build = func(engine.Setup) engine.Machine { return watched }
	text, _ := export.Find("text")
	if _, err := text.Write(t.Context(), io.Discard, export.Source{At: a, MaxBytes: 1000}); !errors.Is(err, export.ErrTooLarge) {
		t.Errorf("the error is %v, want ErrTooLarge", err)
	}
	if described > steps/10 {
		t.Errorf("%d of %d steps are described, want at most a tenth", described, steps)
	}
}

// A log with a regular heartbeat has large steps at even distances. They must not be taken for typical.
func TestPeriodicLargeStepsCauseNoRefusal(t *testing.T) {
	a := openedRun(t, logOf(1601, func(i int) string {
		if i%100 == 0 {
			return fmt.Sprintf(`{"node": "n0", "event": "report", "text": "%d%s"}`, i, strings.Repeat("x", 3000))
		}
		return fmt.Sprintf(`{"node": "n1", "event": "tick", "term": %d}`, i)
	}))
	f, _ := export.Find("json")
	size := len(write(t, f, export.Source{At: a}).Content)
	if _, err := f.Write(t.Context(), io.Discard, export.Source{At: a, MaxBytes: size}); err != nil {
		t.Errorf("it is refused at its own size: %v", err)
	}
}

func TestShiVizIsRefusedBeforeItsFirstEvent(t *testing.T) {
	a := openedRun(t, relayLog(20, 400))
	shiviz, _ := export.Find("shiviz")
	size := len(write(t, shiviz, export.Source{At: a}).Content)
	var content strings.Builder
	if _, err := shiviz.Write(t.Context(), &content, export.Source{At: a, MaxBytes: size - 1}); !errors.Is(err, export.ErrTooLarge) {
		t.Errorf("the error is %v, want ErrTooLarge", err)
	}
	if lines := strings.Count(content.String(), "\n"); lines > 2 {
		t.Errorf("%d lines are written, want at most the two of the header", lines)
	}
}
