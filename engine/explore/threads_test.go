package explore_test

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/explore"
)

// A result does not depend on the number of threads, even if a limit stops the search. The levels are
// large enough to give every thread work.
func TestThreads(t *testing.T) {
	many := []int{1, 2, 3, 8}
	if testing.Short() {
		many = []int{1, 3}
	}
	for _, c := range []struct {
		name    string
		machine engine.Machine
		options explore.Options
	}{
		{"snapdel", newSnapdel(2, 7).machine(), explore.Options{}},
		{"snapdel, cut by states", newSnapdel(3, 5).machine(), explore.Options{MaxStates: 12_011}},
		{"snapdel, cut by memory", newSnapdel(3, 6).machine(), explore.Options{MaxMemory: 1 << 19}},
		{"components", build(t, "hdds-17458", "shipped"), explore.Options{}},
		{"components, cut by memory", build(t, "hdds-17458", "wait"), explore.Options{MaxMemory: 3 << 18}},
	} {
		var one explore.Result
		for _, threads := range many {
			c.options.Threads = threads
			r := explore.Search(context.Background(), c.machine, c.options)
			if threads == 1 {
				one = r
			}
			if diff := cmp.Diff(one, r); diff != "" {
				t.Errorf("%s: one thread and %d find different things (- one, + %d):\n%s", c.name, threads, threads, diff)
			}
		}
		isUnlimited := c.options.MaxStates+int(c.options.MaxMemory) == 0
		if one.Complete != isUnlimited {
			t.Errorf("%s: Complete = %v, want %v", c.name, one.Complete, isUnlimited)
		}
		if one.States < 2_000 {
			t.Errorf("%s: the search found %d states, want at least 2000", c.name, one.States)
		}
	}
}
