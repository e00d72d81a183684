//go:build long

package scenarios_test

import (
	"testing"
	"time"

	"interleave/engine/explore"
	"interleave/engine/explore/results"
)

// failures has for each Jira report a property about the failure of its bug, and not about its cause.
var failures = map[string]string{
	"hdds-17458": "state-agreement",
	"hdds-17579": "fresh-default",
	"hdds-16832": "catch-up",
	"hdds-16804": "processed-in-the-end",
	"hdds-16810": "closed-complete",
}

// TestResultsOfReportSetups checks that the stored random runs of each report's own setup fail
// unpatched, and only then.
func TestResultsOfReportSetups(t *testing.T) {
	for _, s := range listed() {
		simulated := results.ReadSimulations(s)
		for i, setup := range results.ReportSetups(s) {
			r, isSimulated := simulated[setup]
			if isUnpatched := i == 0; isSimulated && r.Failed() != isUnpatched {
				t.Errorf("%s, %s: random runs violate a property: %v, want %v. With the patch, that is a known limit or a model bug",
					s.ID, setup.Label(), r.Failed(), isUnpatched)
			}
		}
	}
}

// BenchmarkSimulate compares in each Jira report's own setup the steps a second of random runs
// with the states a second of a search, both on one thread, and two threads with one.
func BenchmarkSimulate(b *testing.B) {
	for _, s := range listed() {
		if failures[s.ID] == "" {
			continue
		}
		b.Run(s.ID, func(b *testing.B) {
			m := results.ReportSetups(s)[0].Machine()
			var search, one, two rate
			simulate := func(threads int) int {
				options := explore.SimulationOptions{Runs: results.Runs, Seed: results.Seed, Threads: threads}
				return explore.Simulate(b.Context(), m, options).Simulation.Steps
			}
			for b.Loop() {
				search.measure(func() int {
					return explore.Search(b.Context(), m, explore.Options{MaxStates: 500_000, Threads: 1}).States
				})
				one.measure(func() int { return simulate(1) })
				two.measure(func() int { return simulate(2) })
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(one.perSecond(), "steps/s")
			b.ReportMetric(one.perSecond()/search.perSecond(), "steps/state")
			b.ReportMetric(two.perSecond()/one.perSecond(), "two/one")
		})
	}
}

// rate sums up work and its time.
type rate struct {
	count   int
	elapsed time.Duration
}

func (r *rate) measure(work func() int) {
	began := time.Now()
	r.count += work()
	r.elapsed += time.Since(began)
}

func (r *rate) perSecond() float64 { return float64(r.count) / r.elapsed.Seconds() }
