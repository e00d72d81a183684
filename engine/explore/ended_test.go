package explore_test

import (
	"context"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/explore"
)

// A replay and a search agree about liveness. The replay of a run ends with a violation if the search
// returned that run, and in general exactly if the run is a counterexample.
func TestEndedAsSearched(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := drawn(t)
		for i, a := range explore.Search(context.Background(), m, explore.Options{}).Answers {
			if a.Kind == engine.KindEventually && a.HasSchedule() && !violatedAtTheEnd(m, a.Schedule, i) {
				t.Fatalf("the counterexample of %s, %v, does not violate it at its end", a.Name, a.Schedule)
			}
		}
		run := happening(m, rapid.SliceOfN(rapid.SampledFrom(m.Events()), 0, 12).Draw(t, "run"))
		for i, v := range m.Check(m.Start()) {
			if v.Kind != engine.KindEventually {
				continue
			}
			got := violatedAtTheEnd(m, run, i)
			if want := isCounterexample(m, run, i); got != want {
				t.Fatalf("%s is violated at the end of %v: %v, want %v", v.Property, run, got, want)
			}
		}
	})
}

func violatedAtTheEnd(m engine.Machine, run engine.Schedule, property int) bool {
	t := engine.Replay(m, run).Finalized()
	return t.Steps[t.Len()].Properties[property].Result == engine.Violated
}

// happening leaves out the events that cannot happen in their turn.
func happening(m engine.Machine, events []engine.EventInfo) engine.Schedule {
	run := engine.Schedule{}
	state := m.Start()
	for _, e := range events {
		n, _ := m.Find(string(e.Event))
		if next, _, reason := m.Step(state, n); reason == "" {
			run = append(run, e.Event)
			state = next
		}
	}
	return run
}

// isCounterexample tries every way in which a run can be over.
func isCounterexample(m engine.Machine, run engine.Schedule, property int) bool {
	ways := []explore.PropertyResult{{Finish: engine.DeadEnd, Loop: -1}, {Finish: engine.Standstill, Loop: -1}}
	for n := range run {
		ways = append(ways, explore.PropertyResult{Finish: engine.Loop, Loop: n})
	}
	return slices.ContainsFunc(ways, func(a explore.PropertyResult) bool {
		a.Kind = engine.KindEventually
		a.Schedule = run
		a.Reason = "asked for by witness"
		return witness(m, m.Start(), property, a) == ""
	})
}

// A shortened counterexample of a liveness property still violates the property, and no single event can
// be removed from it.
func TestShortenEnded(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := drawn(t)
		var run engine.Schedule
		for _, e := range rapid.SliceOfN(rapid.SampledFrom(m.Events()), 0, 12).Draw(t, "run") {
			run = append(run, e.Event)
		}
		for i, v := range m.Check(m.Start()) {
			if v.Kind != engine.KindEventually {
				continue
			}
			short, err := explore.Shorten(context.Background(), m, run, v.Property, explore.Options{})
			if violated := violatedAtTheEnd(m, run, i); violated != (err == nil) {
				t.Fatalf("%v violates %s: %v, and Shorten has the error %v, want an error exactly without a violation",
					run, v.Property, violated, err)
			}
			if err != nil {
				continue
			}
			if !violatedAtTheEnd(m, short.Schedule, i) || short.Shortest != nil && !violatedAtTheEnd(m, short.Shortest, i) {
				t.Fatalf("%v is shortened to %+v, which does not violate %s", run, short, v.Property)
			}
			for n := range short.Schedule {
				if violatedAtTheEnd(m, slices.Delete(slices.Clone(short.Schedule), n, n+1), i) {
					t.Fatalf("%v still violates %s without event %d, want a minimal schedule", short.Schedule, v.Property, n)
				}
			}
		}
	})
}
