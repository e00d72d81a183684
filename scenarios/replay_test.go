//go:build long

package scenarios_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
)

// drawSchedule draws a scenario, a setup and a schedule, in which events may be such as
// cannot happen.
func drawSchedule(t *rapid.T, reports []*engine.Scenario) (engine.Machine, engine.Schedule) {
	s := rapid.SampledFrom(reports).Draw(t, "scenario")
	setup, _ := s.Named(rapid.SampledFrom(s.Setups).Draw(t, "setup").Name)
	m := setup.Machine()
	events := m.Events()
	var schedule engine.Schedule
	state := m.Start()
	for range rapid.IntRange(0, 50).Draw(t, "length") {
		n := rapid.IntRange(0, len(events)-1).Draw(t, "event")
		possible := rapid.IntRange(0, 9).Draw(t, "possible") > 0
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

// stepText returns everything that a trace shows, as text.
func stepText(t engine.Trace, n int) string {
	step := t.Steps[n]
	effects, err := json.Marshal(step.Effects) // Println would show the addresses of the calls.
	if err != nil {
		panic(err)
	}
	return fmt.Sprintln(t.View(n).Values(), step.Properties, step.Reason, string(effects), t.Changes(n), t.Machine.Choices(step.State))
}

// Replaying a prefix of a schedule ends in the same step as the whole replay has there. An event that did not
// happen changes nothing, and the changes of a step are exactly the cells that differ.
func TestRuns(t *testing.T) {
	reports := listed()
	rapid.Check(t, func(t *rapid.T) {
		m, schedule := drawSchedule(t, reports)
		whole := engine.Replay(m, schedule)
		cut := rapid.IntRange(0, len(schedule)).Draw(t, "cut")
		if stepText(whole, cut) != stepText(engine.Replay(m, schedule[:cut]), cut) {
			t.Fatalf("step %d of %v is not the end of its prefix", cut, schedule)
		}
		before := whole.View(0)
		for n := 1; n <= whole.Len(); n++ {
			if !whole.Steps[n].Happened() && whole.Steps[n].State != whole.Steps[n-1].State {
				t.Fatalf("step %d of %v did not happen and changed the state", n, schedule)
			}
			now := whole.View(n)
			got := fmt.Sprint(engine.Diff(before, now))
			want := fmt.Sprint(changedCells(before, now))
			if got != want {
				t.Fatalf("step %d of %v marks %v, the cells that differ are %v", n, schedule, got, want)
			}
			before = now
		}
		checkChoices(t, whole)
	})
}

// changedCells returns the cells of two views of one setup that differ.
func changedCells(before, now engine.View) []engine.Change {
	var all []engine.Change
	old := before.Values()
	for i, v := range now.Values() {
		if old[i] != v {
			all = append(all, engine.Change{Key: v.Key, Before: old[i].Value, After: v.Value})
		}
	}
	return all
}

// checkChoices checks that an event can happen at the end of a run exactly when it has no reason not
// to, and that a reason is always in words.
func checkChoices(t *rapid.T, run engine.Trace) {
	m := run.Machine
	state := run.Steps[run.Len()].State
	for _, c := range m.Choices(state) {
		i, _ := m.Find(c.Event.Code)
		if _, _, reason := m.Step(state, i); reason != c.Reason || strings.ContainsAny(reason, "{}|") {
			t.Fatalf("%s: listed with %q, stepping says %q; want the same reason, without braces or bars", c.Event.Code, c.Reason, reason)
		}
		if c.Words.Sentence == "" || strings.ContainsAny(c.Words.Sentence, "{}") {
			t.Fatalf("%s reads %q, want a sentence without braces", c.Event.Code, c.Words.Sentence)
		}
	}
}
