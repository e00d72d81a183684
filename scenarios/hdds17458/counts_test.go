package hdds17458_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/explore/results"
	"interleave/scenarios/hdds17458"
)

// reach is a plain breadth-first search of the events that may happen: the
// number of states, and for each always-property the length of the shortest
// schedule that violates it.
func reach(m engine.Machine, may func(engine.EventInfo) bool) (states int, shortest map[string]int) {
	type reached struct {
		state engine.State
		depth int
	}
	shortest = map[string]int{}
	seen := map[engine.State]bool{m.Start(): true}
	queue := []reached{{m.Start(), 0}}
	for len(queue) > 0 {
		at := queue[0]
		queue = queue[1:]
		for _, v := range m.Check(at.state) {
			if _, known := shortest[v.Property]; v.Result == engine.Violated && !known {
				shortest[v.Property] = at.depth
			}
		}
		for i, e := range m.Events() {
			if e.Absent != "" || !may(e) {
				continue
			}
			next, _, reason := m.Step(at.state, i)
			if reason == "" && !seen[next] {
				seen[next] = true
				queue = append(queue, reached{next, at.depth + 1})
			}
		}
	}
	return len(seen), shortest
}

// TestCounts checks that the replicas do not affect each other: two have the square of the
// states of one.
func TestCounts(t *testing.T) {
	s := hdds17458.Scenario()
	known := results.Read(s)
	for name, want := range map[string]int{"shipped": 74, "patched": 86} {
		setup, _ := s.Named(name)
		one, _ := reach(setup.Machine(), func(e engine.EventInfo) bool { return e.Component == "om1" })
		if both := known[setup].States; one != want || both != want*want {
			t.Errorf("%s: one replica has %d states, and two have %d; want %d and %d", name, one, both, want, want*want)
		}
	}
}

// The bug needs a cache eviction. Without any eviction, no schedule makes the replicas disagree. Without
// om1's eviction, the report's schedule is harmless, but om2 can still take om1's role.
func TestNoEviction(t *testing.T) {
	m := hdds17458.Scenario()
	_, violated := reach(m.Build(m.Default()), func(e engine.EventInfo) bool { return e.Code != "e1" })
	if n := violated["agreement"]; n != 15 { // om2 can still be the early one
		t.Errorf("without om1's eviction agreement is violated after %d events, want 15 with the roles exchanged", n)
	}
	_, violated = reach(m.Build(m.Default()), func(e engine.EventInfo) bool { return e.Action != "evict" })
	if n, is := violated["agreement"]; is {
		t.Errorf("without any eviction agreement is violated after %d events", n)
	}
	setup, events, err := m.Preset("report")
	if err != nil {
		t.Fatal(err)
	}
	var without engine.Schedule
	for _, e := range events {
		if e != "evict:om1" {
			without = append(without, e)
		}
	}
	trace := engine.Replay(m.Build(setup), without)
	view := trace.View(trace.Len())
	for _, om := range []string{"om1", "om2"} {
		if c, _ := view.Cell(om + "/answer/4"); c.Value != "CONTAINS_SNAPSHOT" {
			t.Errorf("the report's schedule without om1's evict events: %s answers %s, want CONTAINS_SNAPSHOT", om, c.Value)
		}
	}
	for n := range trace.Steps {
		for _, v := range trace.Violations(n) {
			if v.Property == "agreement" {
				t.Errorf("the report's schedule without om1's evict events violates agreement at step %d", n)
			}
		}
	}
}
