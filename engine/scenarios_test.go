//go:build long

package engine_test

import (
	"context"
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/statespace"
	"interleave/scenarios"
)

// reports are the built-in scenarios. Only long tests use them, because Go compiles them all again
// against the hooks of export_test.go.
var reports = scenarios.All()

// A search finds the same with 8-bit hashes as with 64-bit hashes, because states are compared in full.
func TestLargeWeakHash(t *testing.T) {
	for _, s := range reports {
		m := s.Default().Machine()
		o := explore.Options{MaxStates: 2_000}
		want := explore.Search(t.Context(), m, o)
		got := explore.Search(t.Context(), engine.Weak(m), o)
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s: Search mismatch (-64 bits +8 bits):\n%s", s.ID, diff)
		}
		if got.States < 1_000 && got.Ended != explore.Exhausted {
			t.Errorf("%s: the search ended as %q after %d states, want at least 1000 states or all", s.ID, got.Ended, got.States)
		}
	}
}

// Space.Fails agrees with the functions of the properties, even if a model has more properties than a
// space stores results for.
func TestFails(t *testing.T) {
	many := countersModel()
	for i := range 40 {
		fails := func(s *counters) engine.Reason {
			if (int(s[0])+2*int(s[1])+i)%3 == 0 {
				return engine.Because("it does")
			}
			return engine.Reason{}
		}
		name := "p" + strconv.Itoa(i)
		many.Properties = append(many.Properties, [...]engine.Property[counters]{
			engine.Always(name, name, fails), engine.Reachable(name, name, fails), engine.Eventually(name, name, fails),
		}[i%3])
	}
	machines := []engine.Machine{engine.Compile(many)}
	for _, s := range reports {
		machines = append(machines, s.Default().Machine())
	}
	for _, m := range machines {
		for _, edges := range []bool{false, true} {
			space := m.Space(m.Start(), statespace.Limits{States: 100, Edges: edges})
			expandAll(space)
			for n := range space.Len() {
				for i, v := range m.Check(space.State(n)) {
					got := space.Fails(n, i)
					if want := v.Reason != ""; got != want {
						t.Fatalf("with edges: %v, state %d of %d: %s fails: %v, want %v", edges, n, space.Len(), v.Property, got, want)
					}
				}
			}
		}
	}
}

// large is a setup of each scenario that has some ten thousand states or more.
var large = map[string]string{
	"hdds-17458": "om1=wait om2=wait crash=on",
	"hdds-17579": "option=linearizable reads=linearizable third=full before=1 after=0",
	"hdds-16832": "purge=min-commit ratis=master",
	"hdds-16804": "",
	"hdds-16810": "cap-b",
	"hdds-16092": "shipped-publish",
}

// BenchmarkScenarios searches a setup of each scenario on one thread, beside its rules
// alone, over the same states, the least that an exact search adds to them, and a plain
// map with the same rules. All count the same.
func BenchmarkScenarios(b *testing.B) {
	for _, s := range reports {
		b.Run(s.ID, func(b *testing.B) { benchmark(b, s) })
	}
}

func benchmark(b *testing.B, s *engine.Scenario) {
	u, err := s.Setup(large[s.ID])
	if err != nil {
		b.Fatal(err)
	}
	m := u.Machine()
	r := explore.Search(context.Background(), m, explore.Options{Threads: 1})
	space := m.Space(m.Start(), statespace.Limits{})
	expandAll(space)
	edges := m.Space(m.Start(), statespace.Limits{Edges: true})
	expandAll(edges)
	for _, way := range []struct {
		name   string
		search func() (states, transitions int)
	}{
		{"rules", func() (int, int) { return space.Len(), engine.RulesAlone(space) }},
		{"least", func() (int, int) { return space.Len(), engine.Least(space, edges) }},
		{"states", func() (int, int) {
			space := m.Space(m.Start(), statespace.Limits{})
			defer space.Free()
			transitions := expandAll(space)
			return space.Len(), transitions
		}},
		{"search", func() (int, int) {
			r := explore.Search(context.Background(), m, explore.Options{Threads: 1})
			return r.States, r.Transitions
		}},
		{"map", func() (int, int) { return engine.PlainMap(m) }},
	} {
		b.Run(way.name, func(b *testing.B) {
			for b.Loop() {
				if states, transitions := way.search(); states != r.States || transitions != r.Transitions {
					b.Fatalf("%d states and %d transitions, want %d and %d", states, transitions, r.States, r.Transitions)
				}
			}
			b.ReportMetric(float64(r.States*b.N)/b.Elapsed().Seconds(), "states/s")
		})
	}
}

// expandAll finds all states of a space, and gives the number of transitions.
func expandAll(s statespace.Space) (transitions int) {
	w := s.Worker()
	for first := 0; first < s.Len(); {
		end := min(first+256, s.Len())
		w.Expand(first, end)
		totals, fits := w.Commit()
		transitions += totals.Transitions
		if !fits {
			break
		}
		first = end
	}
	return transitions
}
