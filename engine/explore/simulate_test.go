package explore_test

import (
	"context"
	"math"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
)

// counter returns a machine whose one fair event counts up to a limit. Its properties are that the count
// stays below the limit, that it comes to -1, and that it is below the limit again and again.
func counter(limit int, do func(*int)) engine.Machine {
	unless := func(holds func(int) bool) func(*int) engine.Reason {
		return func(n *int) engine.Reason {
			if holds(*n) {
				return engine.Reason{}
			}
			return engine.Because("it does not hold")
		}
	}
	below := unless(func(n int) bool { return n < limit })
	return engine.Compile(engine.Model[int]{
		Actions: []engine.Action[int]{{
			Name: "count", Key: "c", Label: "{0}", Fair: true, Each: engine.Each([]engine.Arg{{Name: "x", Short: "1"}}),
			Unless: func(n *int, _ engine.At) engine.Reason { return below(n) },
			Do:     func(n *int, _ engine.At, _ *engine.Recorder) { do(n) },
		}},
		Properties: []engine.Property[int]{
			engine.Always("below", "", below), engine.Eventually("negative", "", unless(func(n int) bool { return n == -1 })),
			engine.AlwaysEventually("returns", "", below),
		},
	})
}

func increment(n *int) { *n++ }

func TestSimulateThreads(t *testing.T) {
	m := build(t, "hdds-17458", "shipped")
	o := explore.SimulationOptions{Runs: 1001, Seed: 5, Threads: 1}
	one := explore.Simulate(t.Context(), m, o)
	for _, o.Threads = range []int{2, 7} {
		if diff := cmp.Diff(one, explore.Simulate(t.Context(), m, o)); diff != "" {
			t.Errorf("one thread and %d find different things (- one, + more):\n%s", o.Threads, diff)
		}
	}
	if !one.Failed() {
		t.Errorf("Simulate found no violation, want one: %s", one.Summary())
	}
	if one.Simulation.Runs != 1001 {
		t.Errorf("Simulate made %d runs, want 1001", one.Simulation.Runs)
	}
	o.Seed++
	other := explore.Simulate(t.Context(), m, o)
	if other.Simulation.Steps == one.Simulation.Steps {
		t.Errorf("two seeds both take %d steps, want different runs", one.Simulation.Steps)
	}
}

// TestSimulateCancelled checks that a cancelled simulation has the result of a shorter one.
func TestSimulateCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var steps atomic.Int64
	m := counter(10, func(n *int) {
		*n++
		if steps.Add(1) == 5000 {
			cancel()
		}
	})
	got := explore.Simulate(ctx, m, explore.SimulationOptions{Runs: math.MaxInt, Threads: 3})
	want := explore.Simulate(t.Context(), m, explore.SimulationOptions{Runs: got.Simulation.Runs})
	want.Ended = explore.Cancelled
	want.Limit = explore.NoLimit
	if diff := cmp.Diff(want, got); diff != "" || !got.Failed() {
		t.Errorf("the cancelled simulation has %s, want a violation and no difference (-shorter +cancelled):\n%s", got.Summary(), diff)
	}
}

func TestSimulateJudgesTheTail(t *testing.T) {
	o := explore.SimulationOptions{Runs: 10, MaxDepth: 2}
	r := explore.Simulate(t.Context(), counter(30, increment), o)
	got := enginetest.Found(r)
	if want := "depth 30: below broken 30, negative broken 30 dead-end, returns broken 30 dead-end"; !strings.HasSuffix(got, want) {
		t.Errorf("%s, want %s", got, want)
	}
	r = explore.Simulate(t.Context(), counter(math.MaxInt, increment), o)
	if r.Failed() || r.Simulation.Unsettled != 10 {
		t.Errorf("endless tails give %s with %d unsettled runs, want no violation and 10", enginetest.Found(r), r.Simulation.Unsettled)
	}
}

// TestSimulateFailure checks that a mistake in a model gives no verdict, also where it is too deep
// for the search with which a simulation begins.
func TestSimulateFailure(t *testing.T) {
	var outside atomic.Int64
	for want, do := range map[string]func(*int){
		"the effect of c1 after the events … (2940 before)": func(n *int) {
			*n++
			if *n > 3000 {
				panic("boom")
			}
		},
		"this model failed": func(n *int) {
			*n++
			if *n > 3000 && outside.Add(1)%1000 == 0 {
				*n = 10_000 + int(outside.Load())
			}
		},
	} {
		r := explore.Simulate(t.Context(), counter(4000, do), explore.SimulationOptions{Runs: 20, MaxDepth: 5000})
		if r.Ended != explore.Failed || r.Failed() || !strings.Contains(r.Panic.Error(), want) {
			t.Errorf("%s, %s; want %s", r.Summary(), enginetest.Found(r), want)
		}
	}
}

// TestSimulateWritingGuard has a guard that violates a property by changing the state, which a replay repeats.
func TestSimulateWritingGuard(t *testing.T) {
	m := engine.Compile(engine.Model[int]{
		Actions: []engine.Action[int]{{
			Name: "count", Key: "c", Label: "{0}", Each: engine.Each([]engine.Arg{{Name: "x", Short: "1"}}),
			Unless: func(n *int, _ engine.At) engine.Reason {
				if *n == 3000 {
					*n = -2
				}
				return engine.Reason{}
			},
			Do: func(n *int, _ engine.At, _ *engine.Recorder) { *n++ },
		}},
		Properties: []engine.Property[int]{engine.Always("positive", "", func(n *int) engine.Reason {
			if *n < 0 {
				return engine.Because("it is negative")
			}
			return engine.Reason{}
		})},
	})
	r := explore.Simulate(t.Context(), m, explore.SimulationOptions{Runs: 20, MaxDepth: 4000})
	if r.Failed() {
		t.Errorf("Simulate reports a violation, want only a failure of the guard: %s", enginetest.Found(r))
	}
	if r.Panic == nil || r.Panic.What != "the guard of c1" {
		t.Errorf("Simulate: Failure = %v, want one in the guard of c1", r.Panic)
	}
}

func TestSimulateMemory(t *testing.T) {
	m := counter(20, increment)
	allocations := func(runs int) float64 {
		return testing.AllocsPerRun(1, func() { explore.Simulate(t.Context(), m, explore.SimulationOptions{Runs: runs, Threads: 1}) })
	}
	if few, many := allocations(100), allocations(20_000); many > 2*few {
		t.Errorf("100 runs allocate %v times, and 20,000 runs %v times, want at most twice as often", few, many)
	}
}

func TestShare(t *testing.T) {
	for runs, want := range map[int]string{0: "none", 3: "3", 199: "199", 1400: "7%", 19_999: "19,999", 20_000: "all"} {
		if got := (explore.Simulation{Runs: 20_000}).Share(runs); got != want {
			t.Errorf("%d of 20,000 runs are %s, want %s", runs, got, want)
		}
	}
}
