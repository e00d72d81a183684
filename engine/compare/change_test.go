package compare_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/scenarios"
)

// report is a scenario's report, replayed, and what it is about.
func report(t *testing.T, s *engine.Scenario) (engine.Setup, engine.Trace, string) {
	t.Helper()
	setup, events, err := s.Preset("report")
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == "report" })
	return setup, engine.Replay(setup.Machine(), events), s.Presets[i].Headline
}

// Moves finds the smallest moves of one event that avoid the violation. For each report of at most 30 steps,
// the test compares them with every possible move.
func TestMoves(t *testing.T) {
	for _, s := range scenarios.All() {
		_, trace, property := report(t, s)
		if trace.Len() > 30 {
			continue
		}
		best, whole := compare.Moves(trace, property, always)
		if !whole || len(best) == 0 {
			t.Errorf("%s: %d moves, all tried: %v; want at least one move, and all tried", s.ID, len(best), whole)
			continue
		}
		least := best[len(best)-1] // one that breaks nothing, if there is one
		for from := 1; from <= trace.Len(); from++ {
			for to := 1; to <= trace.Len(); to++ {
				events := order(trace, from, to)
				now := engine.Replay(trace.Machine, events)
				distance := max(from-to, to-from)
				if first(now, "") >= 0 {
					continue
				}
				lost := len(compare.Lost(trace, now))
				isSmaller := lost < least.Lost || lost == least.Lost && distance < least.Distance()
				if isSmaller {
					t.Errorf("%s: moving step %d to %d violates nothing and loses %d events, but Moves chose the larger move %d to %d, which loses %d",
						s.ID, from, to, lost, least.From, least.To, least.Lost)
				}
				if least.Breaks >= 0 {
					t.Errorf("%s: moving step %d to %d violates nothing, but Moves chose %d to %d, which violates a property at step %d",
						s.ID, from, to, least.From, least.To, least.Breaks)
				}
			}
		}
		for _, m := range best {
			now := engine.Replay(trace.Machine, m.Schedule)
			if step := first(now, property); step >= 0 {
				t.Errorf("%s: the move %d to %d violates %s at step %d, want no violation", s.ID, m.From, m.To, property, step)
			}
			if step := first(now, ""); step != m.Breaks {
				t.Errorf("%s: the move %d to %d has Breaks = %d, want %d as in its replay", s.ID, m.From, m.To, m.Breaks, step)
			}
			if want := order(trace, m.From, m.To); !slices.Equal(m.Schedule, want) && m.Distance() > 0 {
				t.Errorf("%s: the move %d to %d has the schedule %s, want %s", s.ID, m.From, m.To, s.Codes(m.Schedule), s.Codes(want))
			}
		}
	}
}

func always() bool { return true }

// order is the run's events with one of them at another place.
func order(t engine.Trace, from, to int) engine.Schedule {
	var rest engine.Schedule
	for n := 1; n <= t.Len(); n++ {
		if n != from {
			rest = append(rest, t.Event(n).Event)
		}
	}
	return slices.Insert(rest, to-1, t.Event(from).Event)
}

// first is the first step that breaks a promised property; without a name, any.
func first(t engine.Trace, property string) int {
	for n := range t.Steps {
		for _, v := range t.Broken(n) {
			if !v.Unpromised && (property == "" || v.Property == property) {
				return n
			}
		}
	}
	return -1
}

// OneVersion lists exactly those changes of one component's version with which the report's schedule no longer
// violates its property.
func TestOneVersion(t *testing.T) {
	want := map[string][]string{
		"hdds-17458": {"om2=skip-marker", "om2=cache-over-db", "om2=cache-over-db-ids", "om2=wait", "om2=wait-one"},
		"hdds-17579": {
			"om2=term-check", "om2=ratis-waits", "om2=ratis2-ready", "om2=term-check-laf-reject",
			"om2=term-check-lease-fix", "om2=term-check-in-order", "om2=term-check-laf-reject-lease-fix", "om2=all-four",
		},
		"hdds-16832": {"a=add-always", "a=put-first", "a=null-check", "a=catch-all"},
		"hdds-16804": {"d1=requeue", "d1=term-in-key", "d1=no-term-check"},
		"hdds-16810": {"d3=cap-never"},
		"hdds-13086": {"d1=container-key", "d1=turns"},
	}
	for _, s := range scenarios.All() {
		if want[s.ID] == nil {
			continue
		}
		setup, trace, property := report(t, s)
		var got []string
		for _, g := range compare.OneVersion(trace, setup, property) {
			got = append(got, g.Switch.Key+"="+g.Choice.Key)
			if other := engine.Replay(g.Setup.Machine(), order(trace, 1, 1)); first(other, property) >= 0 || first(other, "") != g.Breaks {
				t.Errorf("%s with %s violates the property at step %d, want -1 and a replay that agrees with Breaks = %d",
					s.ID, got[len(got)-1], first(other, property), g.Breaks)
			}
		}
		if !slices.Equal(got, want[s.ID]) {
			t.Errorf("%s: %v, want %v", s.ID, got, want[s.ID])
		}
	}
}

// TestSwaps counts by hand in how many ways two neighbours can be swapped.
func TestSwaps(t *testing.T) {
	s := scenarios.All()[0]
	_, trace, property := report(t, s)
	still, all, whole := compare.Swaps(trace, property, always)
	wantStill := 0
	wantAll := 0
	for n := 1; n < trace.Len(); n++ {
		if trace.Event(n).Event == trace.Event(n+1).Event {
			continue
		}
		wantAll++
		if first(engine.Replay(trace.Machine, order(trace, n, n+1)), property) >= 0 {
			wantStill++
		}
	}
	if still != wantStill || all != wantAll || !whole {
		t.Errorf("%d of %d, want %d of %d", still, all, wantStill, wantAll)
	}
	if _, n, whole := compare.Swaps(trace, property, func() bool { return false }); n != 0 || whole {
		t.Errorf("without time %d are counted, all: %v", n, whole)
	}
}
