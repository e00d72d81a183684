package explore_test

import (
	"context"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/explore"
)

// Asked for a state that violates a property, Find returns the same schedule as Search, on any number of
// threads.
func TestFind(t *testing.T) {
	p := newSnapdel(2, 5)
	want := explore.Search(t.Context(), p.machine(), explore.Options{}).Answers[0].Schedule
	for _, threads := range []int{1, 2, 8} {
		r := explore.Find(t.Context(), p.machine(), explore.Options{Threads: threads}, func(s engine.State) bool {
			state := s.(replicas)
			return !p.disagreement(&state).Well()
		})
		if diff := cmp.Diff(want, r.Answers[0].Schedule); diff != "" {
			t.Errorf("%d threads: schedule mismatch (-Search +Find):\n%s", threads, diff)
		}
		if got := r.Answers[0].Verdict; got != engine.Reached {
			t.Errorf("%d threads: the verdict is %q, want %q", threads, got, engine.Reached)
		}
		if r.Complete {
			t.Errorf("%d threads: the search is complete, want it to stop at the state that it found", threads)
		}
	}
}

// If a limit or a cancellation stops Find, the answer is unknown, and the result says how far the search
// got.
func TestFindLimits(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	type outcome struct {
		Bound   explore.Limit
		States  int
		Within  int
		Verdict engine.Outcome
	}
	for _, c := range []struct {
		name    string
		ctx     context.Context
		options explore.Options
		want    outcome
	}{
		{
			name: "no limit",
			ctx:  t.Context(),
			want: outcome{Bound: explore.NoLimit, States: 5476, Within: 28, Verdict: engine.NotReached},
		},
		{
			name:    "at most 1,000 states",
			ctx:     t.Context(),
			options: explore.Options{MaxStates: 1000},
			want:    outcome{Bound: explore.StateLimit, States: 1000, Within: 9, Verdict: engine.Unknown},
		},
		{
			name:    "at most 3 steps",
			ctx:     t.Context(),
			options: explore.Options{MaxDepth: 3},
			want:    outcome{Bound: explore.DepthLimit, States: 20, Within: 3, Verdict: engine.Unknown},
		},
		{
			name: "cancelled",
			ctx:  ended,
			want: outcome{Bound: explore.NoLimit, States: 0, Within: -1, Verdict: engine.Unknown},
		},
	} {
		for _, threads := range []int{1, 3} {
			c.options.Threads = threads
			r := explore.Find(c.ctx, build(t, "hdds-17458", "shipped"), c.options, func(engine.State) bool { return false })
			got := outcome{Bound: r.Limit, States: r.States, Within: r.Within, Verdict: r.Answers[0].Verdict}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("%s, %d threads: Find mismatch (-want +got):\n%s", c.name, threads, diff)
			}
		}
	}
}

// If the predicate of Find panics, the result has a failure with the events that lead to that state.
func TestFindFails(t *testing.T) {
	m := build(t, "hdds-17458", "shipped")
	r := explore.Find(t.Context(), m, explore.Options{}, func(s engine.State) bool {
		if s != m.Start() {
			panic("broken")
		}
		return false
	})
	if r.Panic == nil {
		t.Fatal("Find with a predicate that panics has no failure, want one")
	}
	if got := r.Panic.Error(); !strings.Contains(got, "broken") {
		t.Errorf("Failure = %q, want it to contain the panic's text %q", got, "broken")
	}
	if got := strings.Join(r.Panic.Codes, "."); got != "a1" {
		t.Errorf("the failure comes after the events %q, want a1", got)
	}
	if got := r.Answers[0].Verdict; got != engine.Unknown {
		t.Errorf("the verdict after a panic is %q, want %q", got, engine.Unknown)
	}
}
