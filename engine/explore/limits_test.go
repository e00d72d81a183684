package explore_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
)

func build(t *testing.T, scenario, setup string) engine.Machine {
	t.Helper()
	s := reports[scenario]()
	u, err := s.Setup(setup)
	if err != nil {
		t.Fatal(err)
	}
	return s.Build(u)
}

// TestBoundIsInTheVerdict: with a limit just below what is needed the answer
// is unknown and says how far it goes, with the next one it is there.
func TestBoundIsInTheVerdict(t *testing.T) {
	m := build(t, "hdds-17458", "shipped")
	for _, c := range []struct {
		options explore.Options
		bound   explore.Bound
		verdict engine.Outcome
		says    string
	}{
		{explore.Options{MaxDepth: 14}, explore.BoundDepth, engine.Unknown, "not found within 14 steps; not complete"},
		{explore.Options{MaxDepth: 15}, explore.BoundDepth, engine.Broken, "after 15 steps: The replicas have diverged: om2 deleted the bucket, om1 refused"},
		{explore.Options{MaxStates: 2500}, explore.BoundStates, engine.Unknown, "not found in 2,500 states, which covers every run of 12 steps; not complete"},
		{explore.Options{MaxMemory: 1}, explore.BoundMemory, engine.Unknown, "not found within the memory allowed: 3 states found; not complete"},
		{explore.Options{Timeout: time.Nanosecond}, explore.BoundTime, engine.Unknown, "not found in time: 1 state found; not complete"},
	} {
		r := explore.Search(context.Background(), m, c.options)
		a, _ := r.Answer("agreement")
		if r.Ended != explore.Bounded || r.Bound != c.bound || a.Verdict != c.verdict || r.Sentence(a) != c.says || r.Complete || !r.Unknown() {
			t.Errorf("%+v: %s by %q, agreement %s: %s; want %s: %s", c.options, r.Ended, r.Bound, a.Verdict, r.Sentence(a), c.verdict, c.says)
		}
	}
}

// TestDeepEnoughIsComplete: a limit that nothing reaches is none.
func TestDeepEnoughIsComplete(t *testing.T) {
	m := build(t, "hdds-17458", "shipped")
	r := explore.Search(context.Background(), m, explore.Options{MaxDepth: 29, MaxStates: 5476, MaxMemory: 1 << 30, Timeout: time.Hour})
	if r.Ended != explore.Exhausted || !r.Complete || r.Depth != 28 || r.Within != 28 {
		t.Errorf("%+v", r)
	}
}

// TestFromAState: a search from a later state knows nothing of what was before.
func TestFromAState(t *testing.T) {
	m := build(t, "hdds-17458", "shipped")
	state := m.Start()
	for range 3 {
		n, _ := m.Find("a1")
		state, _, _ = m.Step(state, n)
	}
	r := explore.Search(context.Background(), m, explore.Options{From: state})
	a, _ := r.Answer("log-function")
	if a.Verdict != engine.Broken || len(a.Schedule) != 1 || a.Schedule[0] != "apply:om1" {
		t.Errorf("three steps on: %+v", a)
	}
	if r.States >= 5476 || r.Ended != explore.Exhausted {
		t.Errorf("%d states, %s", r.States, r.Ended)
	}
}

// TestCancelledAtOnce: after the end of a context a search asks the model no more than
// some thousand questions, which is a matter of a millisecond. The model itself ends it,
// in a guard, and in a property that is asked when all states are found.
func TestCancelledAtOnce(t *testing.T) {
	const at, events, threads = 10_000, 4, 2
	const audited = 2000 // a cancelled search can have counterexamples, so it is audited, too
	for place, most := range map[string]int64{"a guard": threads*256*events + audited, "a property": 4096} {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		var asked, late atomic.Int64
		ask := func(in string) {
			if in != place {
				return
			}
			if ctx.Err() != nil {
				late.Add(1)
				return
			}
			n := asked.Add(1)
			if n == at {
				cancel()
			}
		}
		r := explore.Search(ctx, counters(ask), explore.Options{Threads: threads})
		if more := late.Load(); r.Ended != explore.Cancelled || r.Answers[0].Verdict != engine.Unknown || more > most {
			t.Errorf("cancelled in %s: %s, and %d more are asked", place, r.Ended, more)
		}
	}
}

// counters are four that go up to 11, and never go down again.
func counters(ask func(string)) engine.Machine {
	type state [4]uint8
	args := []engine.Arg{{Name: "a", Short: "0"}, {Name: "b", Short: "1", N: 1}, {Name: "c", Short: "2", N: 2}, {Name: "d", Short: "3", N: 3}}
	return engine.Compile(engine.Model[state]{
		Actions: []engine.Action[state]{{Name: "up", Key: "u", Each: engine.Each(args), Label: "{0} goes up",
			Unless: func(s *state, at engine.At) engine.Reason {
				ask("a guard")
				if s[at[0]] == 11 {
					return engine.Because("it is at the top")
				}
				return engine.Reason{}
			},
			Do: func(s *state, at engine.At, _ *engine.Recorder) { s[at[0]]++ },
		}},
		Properties: []engine.Property[state]{engine.AlwaysEventually("down", "", func(*state) engine.Reason {
			ask("a property")
			return engine.Because("it never goes down")
		})},
	})
}

// TestLookAheadStops: by states and by time, with what the whole levels before
// have shown.
func TestLookAheadStops(t *testing.T) {
	m := build(t, "hdds-17458", "oms=3 om*=wait")
	var told []explore.Ahead
	last := explore.LookAhead(context.Background(), m, explore.Options{MaxStates: 2_000}, func(now explore.Ahead) { told = append(told, now) })
	if last.Ended != explore.Bounded || last.Bound != explore.BoundStates || len(told) == 0 || last.Within != told[len(told)-1].Within || last.States > 2_000 {
		t.Errorf("by states: %+v after %+v", last, told)
	}
	ctx, cancel := context.WithCancel(context.Background())
	last = explore.LookAhead(ctx, m, explore.Options{}, func(now explore.Ahead) {
		if now.Within == 3 {
			cancel()
		}
	})
	if last.Ended != explore.Cancelled || last.Within != 3 {
		t.Errorf("cancelled at the third level: %+v", last)
	}
}
