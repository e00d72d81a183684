package replays_test

import (
	"reflect"
	"sync"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/scenarios/hdds16804"
	"interleave/scenarios/hdds17458"
	"interleave/web/internal/replays"
)

// reports are two reports. The second one has counters.
var reports = sync.OnceValue(func() []*engine.Scenario {
	return []*engine.Scenario{hdds17458.Scenario(), hdds16804.Scenario()}
})

// drawRequest draws what somebody asks for: often something that begins like a run before it.
func drawRequest(t *rapid.T, s *engine.Scenario, before []engine.Schedule) (engine.Setup, engine.Schedule) {
	setup, _ := s.Named(rapid.SampledFrom(s.Setups[:2]).Draw(t, "setup").Name)
	var events engine.Schedule
	if len(before) > 0 {
		of := rapid.SampledFrom(before).Draw(t, "begins like")
		events = of[:rapid.IntRange(0, len(of)).Draw(t, "common")]
	}
	for range rapid.IntRange(0, 5).Draw(t, "more") {
		events = append(events[:len(events):len(events)], rapid.SampledFrom(s.Events()).Draw(t, "event").Event)
	}
	return setup, events
}

// A cached replay has the same steps as a replay from the start, whatever was requested before or at the same
// time. A cached comparison of two runs also finds the same first difference as an uncached one.
func TestCacheMatchesPlainReplay(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := rapid.SampledFrom(reports()).Draw(t, "scenario")
		r := replays.NewWithLimit(rapid.IntRange(1, 60).Draw(t, "steps"))
		var all sync.WaitGroup
		defer all.Wait()
		var before []engine.Schedule
		for range rapid.IntRange(1, 7).Draw(t, "requests") {
			setup, events := drawRequest(t, s, before)
			before = append(before, events)
			all.Go(func() { r.Replay(setup, events) })
			want := engine.Replay(setup.Machine(), events)
			if got := r.Replay(setup, events); !reflect.DeepEqual(got.Steps, want.Steps) {
				t.Fatalf("%s %s: the replay is not the one from the start", s.ID, s.Codes(events))
			}
			other, _ := s.Named(rapid.SampledFrom(s.Setups).Draw(t, "other").Name)
			first, ok := r.Pair(setup, other, events).First()
			if want, differ := compare.Of(setup, other, events).First(); ok != differ || !reflect.DeepEqual(first, want) {
				t.Fatalf("%s %s: two runs part with %v, want %v", s.ID, s.Codes(events), first, want)
			}
		}
	})
}

// A preset that is requested one event at a time has the same steps as a replay from the start. Presets are
// used because all of their events happen, so their counters advance.
func TestEventByEvent(t *testing.T) {
	r := replays.New()
	for _, s := range reports() {
		for _, p := range s.Presets {
			setup, events, err := s.Preset(p.Name)
			if err != nil {
				t.Fatal(err)
			}
			for n := range events {
				r.Replay(setup, events[:n])
			}
			if !reflect.DeepEqual(r.Replay(setup, events).Steps, engine.Replay(setup.Machine(), events).Steps) {
				t.Errorf("%s %s: the replay is not the one from the start", s.ID, p.Name)
			}
		}
	}
}

// countingMachine is a machine that counts its steps.
type countingMachine struct {
	engine.Machine
	steps *int
}

func (c countingMachine) Step(s engine.State, event int) (engine.State, engine.Effects, string) {
	*c.steps++
	return c.Machine.Step(s, event)
}

// The cache replays only the part of a schedule that it does not have yet. When it is full, it evicts the run
// that was least recently used.
func TestCacheReusesPrefixesAndEvicts(t *testing.T) {
	s := *reports()[0]
	steps := 0
	build := s.Build
	s.Build = func(u engine.Setup) engine.Machine { return countingMachine{build(u), &steps} }
	setup := s.Default()
	r := replays.NewWithLimit(12)
	for _, c := range []struct {
		events string
		steps  int
		why    string
	}{
		{"a1.a2.s1.s2.f1", 5, "nothing is known"},
		{"a1.a2.s1.s2.f1.f2", 1, "one event more"},
		{"a1.a2.s1", 0, "a beginning"},
		{"a1.a2.s1.f1", 1, "another way to go on"},
		{"a2.a1.s1.s2", 4, "another run, for which the first one goes"},
		{"a1.a2.s1.f1", 0, "this one was asked for later"},
		{"a1.a2.s1.s2.f1.f2", 3, "of this one as much is known as the other begins with"},
	} {
		events, _ := s.Schedule(c.events)
		steps = 0
		r.Replay(setup, events)
		if steps != c.steps {
			t.Errorf("%s takes %d steps, want %d: %s", c.events, steps, c.steps, c.why)
		}
	}
}
