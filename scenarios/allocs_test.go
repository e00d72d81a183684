//go:build long

package scenarios_test

import (
	"math/rand/v2"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios"
)

// Guards, effects and properties must not allocate, because a search calls them millions of times and shows
// none of the answers. Asking a setup for a choice allocates, so this also finds one that does so: a model
// reads its setup once, when the machine is made.
func TestNothingIsAllocated(t *testing.T) {
	for _, s := range scenarios.All() {
		t.Run(s.ID, func(t *testing.T) {
			for i, setup := range enginetest.Setups(t, s) {
				noAllocations(t, setup, rand.New(rand.NewPCG(1, uint64(i))))
			}
		})
	}
}

// noAllocations takes random schedules and measures in each of their states.
func noAllocations(t *testing.T, setup engine.Setup, random *rand.Rand) {
	t.Helper()
	m := setup.Machine()
	for range 2 {
		at := m.Start()
		for range 40 {
			probes, next := engine.Probes(m, at)
			if what := allocates(probes); what != "" {
				t.Fatalf("%s of %s allocates", what, setup.Label())
			}
			if len(next) == 0 {
				break
			}
			at = next[random.IntN(len(next))]
		}
	}
}

// allocates is the first function that allocates; empty: none does.
func allocates(probes []engine.Probe) string {
	all := func() {
		for _, p := range probes {
			p.Call()
		}
	}
	if testing.AllocsPerRun(1, all) == 0 {
		return ""
	}
	for _, p := range probes {
		if testing.AllocsPerRun(1, p.Call) > 0 {
			return p.What
		}
	}
	return ""
}

func TestAllocates(t *testing.T) {
	setup := scenarios.All()[0].Default()
	kept := ""
	const want = "a guard that lists its setup"
	probes := []engine.Probe{
		{What: "nothing", Call: func() {}},
		{What: want, Call: func() { kept = setup.All()[0].Key }},
	}
	if got := allocates(probes); got != want {
		t.Errorf("the probe that allocates is %q, want %q (it read the key %q)", got, want, kept)
	}
}

// BenchmarkTransition is what a search pays a model for a transition: the
// properties and guards of a state, and the effects of what can happen there. The
// allocations are those of an iteration, a thousand states.
func BenchmarkTransition(b *testing.B) {
	for _, s := range scenarios.All() {
		b.Run(s.ID, func(b *testing.B) {
			m := s.Default().Machine()
			var probes []engine.Probe
			states := []engine.State{m.Start()}
			known := map[engine.State]bool{m.Start(): true}
			transitions := 0
			for n := 0; n < len(states) && n < 1000; n++ {
				here, next := engine.Probes(m, states[n])
				probes = append(probes, here...)
				transitions += len(next)
				for _, x := range next {
					if !known[x] {
						known[x] = true
						states = append(states, x)
					}
				}
			}
			b.ReportAllocs()
			for b.Loop() {
				for _, p := range probes {
					p.Call()
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*transitions), "ns/transition")
		})
	}
}
