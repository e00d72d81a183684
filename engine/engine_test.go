package engine_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/scenarios"
)

// reports are the scenarios, made once.
var reports = scenarios.All()

// run draws a scenario, a setup and a schedule, in which events may be such as
// cannot happen.
func run(t *rapid.T) (engine.Machine, engine.Schedule) {
	s := rapid.SampledFrom(reports).Draw(t, "scenario")
	setup, _ := s.Named(rapid.SampledFrom(s.Setups).Draw(t, "setup").Name)
	m := setup.Machine()
	events := m.Events()
	var schedule engine.Schedule
	state := m.Start()
	for range rapid.IntRange(0, 50).Draw(t, "length") {
		n, possible := rapid.IntRange(0, len(events)-1).Draw(t, "event"), rapid.IntRange(0, 9).Draw(t, "possible") > 0
		for range events {
			next, _, reason := m.Step(state, n)
			if reason == "" || !possible {
				state = next
				break
			}
			n = (n + 1) % len(events)
		}
		schedule = append(schedule, events[n].Event)
	}
	return m, schedule
}

// show is everything that a trace shows, as text.
func show(t engine.Trace, n int) string {
	step := t.Steps[n]
	return fmt.Sprintln(t.View(n).Values(), step.Verdicts, step.Reason, step.Effects, t.Changes(n), t.Machine.Choices(step.State))
}

// TestRuns: a shorter schedule ends as the longer one's step does. An event that did not happen
// changes nothing, and the changes of a step are exactly the cells that differ.
func TestRuns(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m, schedule := run(t)
		whole := engine.Replay(m, schedule)
		cut := rapid.IntRange(0, len(schedule)).Draw(t, "cut")
		if show(whole, cut) != show(engine.Replay(m, schedule[:cut]), cut) {
			t.Fatalf("step %d of %v is not the end of its prefix", cut, schedule)
		}
		before := whole.View(0)
		for n := 1; n <= whole.Len(); n++ {
			if !whole.Steps[n].Happened() && whole.Steps[n].State != whole.Steps[n-1].State {
				t.Fatalf("step %d of %v did not happen and changed the state", n, schedule)
			}
			now := whole.View(n)
			if got, want := fmt.Sprint(engine.Diff(before, now)), fmt.Sprint(differences(before, now)); got != want {
				t.Fatalf("step %d of %v marks %v, the cells that differ are %v", n, schedule, got, want)
			}
			before = now
		}
		choices(t, whole)
	})
}

// differences are the cells of two views of one setup that differ.
func differences(before, now engine.View) []engine.Change {
	var all []engine.Change
	old := before.Values()
	for i, v := range now.Values() {
		if old[i] != v {
			all = append(all, engine.Change{Key: v.Key, Before: old[i].Value, After: v.Value})
		}
	}
	return all
}

// choices holds that an event can happen at the end of a run exactly when it has no reason not
// to, and that a reason is always in words.
func choices(t *rapid.T, run engine.Trace) {
	m, state := run.Machine, run.Steps[run.Len()].State
	for _, c := range m.Choices(state) {
		i, _ := m.Find(c.Event.Code)
		if _, _, reason := m.Step(state, i); reason != c.Reason || strings.ContainsAny(reason, "{}|") {
			t.Fatalf("%s: listed with %q, stepping says %q", c.Event.Code, c.Reason, reason)
		}
		if c.Words.Sentence == "" || strings.ContainsAny(c.Words.Sentence, "{}") {
			t.Fatalf("%s reads %q", c.Event.Code, c.Words.Sentence)
		}
	}
}

func TestDiff(t *testing.T) {
	view := func(cells ...engine.Cell) engine.View {
		return engine.View{Panels: []engine.Panel{{Key: "om1", Tables: []engine.Table{{Key: "t", Cells: cells}}}}}
	}
	before := view(engine.Cell{Key: "a", Value: "1"}, engine.Cell{Key: "b", Value: "-"}, engine.Cell{Key: "c", Value: "x"}, engine.Cell{Key: "d", Value: "y"}, engine.Cell{Key: "e", Value: "z"})
	after := view(engine.Cell{Key: "a", Value: "1"}, engine.Cell{Key: "b", Value: "2"}, engine.Cell{Key: "c", Value: "absent"}, engine.Cell{Key: "d", Value: "z"}, engine.Cell{Key: "f", Value: "w"})
	var got []string
	for _, c := range engine.Diff(before, after) {
		got = append(got, fmt.Sprintf("%s %s %q %q", c.Mark(), c.Key, c.Before, c.After))
	}
	want := []string{`+ om1/t/b "-" "2"`, `− om1/t/c "x" "absent"`, `→ om1/t/d "y" "z"`, `+ om1/t/f "" "w"`, `− om1/t/e "z" ""`}
	if !slices.Equal(got, want) {
		t.Errorf("the changes are %v, want %v", got, want)
	}
}

// TestDigest: values that concatenate equally have different digests.
func TestDigest(t *testing.T) {
	digest := func(a, b string) string {
		return engine.View{Panels: []engine.Panel{{Key: "k", Tables: []engine.Table{{Cells: []engine.Cell{{Key: "a", Value: a}, {Key: "b", Value: b}}}}}}}.Digest()
	}
	if digest("a", "bc") == digest("ab", "c") {
		t.Error("the digest does not tell a=a b=bc from a=ab b=c")
	}
	// printf 'k/a=1\nk/b=2\n' | sha256sum
	if got := digest("1", "2"); got != "6b4d" {
		t.Errorf("the digest is %s, want 6b4d", got)
	}
}

func TestReasonMapNumber(t *testing.T) {
	why, negate := engine.Because("{0} {1} {4} {5}", 1, 2, 0, 0, 5, 6), func(n int) int { return -n }
	if got := why.MapNumber(1, negate).MapNumber(4, negate).Say(nil); got != "1 -2 -5 6" {
		t.Errorf("the numbers are %s", got)
	}
}

func TestReason(t *testing.T) {
	names := engine.Names{"answer": {"-", "OK", "CONTAINS_SNAPSHOT"}}
	for _, c := range []struct {
		reason engine.Reason
		want   string
	}{
		{engine.Because("DeleteBucket waits for om{0}'s double buffer: {1|flush|flushes} to go", 1, 2), "DeleteBucket waits for om1's double buffer: 2 flushes to go"},
		{engine.Because("{0|flush|flushes} to go", 1), "1 flush to go"},
		{engine.Because("entry {0}: {1:answer}, then {2:answer}", 4, 1, 2), "entry 4: OK, then CONTAINS_SNAPSHOT"},
		{engine.Reason{}, ""},
	} {
		if got := c.reason.Say(names); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

// TestTallies: counters go with the trace, and no state depends on them.
func TestTallies(t *testing.T) {
	s := lifts()
	events, _ := s.Schedule("u1.u1.d1.d1.d1.u1")
	trace := engine.Replay(s.Build(s.Default()), events)
	var rides []int
	for _, step := range trace.Steps {
		rides = append(rides, step.Tallies["one/rides"])
	}
	if want := []int{0, 1, 2, 2, 2, 2, 3}; !slices.Equal(rides, want) {
		t.Errorf("the tally after each step is %v, want %v", rides, want)
	}
	if trace.Steps[4].State != trace.Steps[0].State || trace.Steps[5].Happened() {
		t.Error("down again is not the start, or a lift went below it")
	}
}
