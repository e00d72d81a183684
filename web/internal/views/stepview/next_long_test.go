//go:build long

package stepview

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/e2e/sweep"
	"interleave/engine/address"
	"interleave/scenarios"
	"interleave/web/internal/steprun"
)

func TestLargeNextReachesTheBug(t *testing.T) {
	links := []string{"hdds-16810?v=d1-start.4.failures.1"} // the bug needs a kind of fault that the ticket's run lacks
	for _, s := range scenarios.All() {
		links = append(links, s.ID)
	}
	for _, link := range links {
		t.Run(link, func(t *testing.T) {
			t.Parallel()
			testNextReachesTheBug(t, link)
		})
	}
}

// After a seeded fault in each report's main run, Next comes to an end, and adds no second fault of one kind.
func TestLargeNextAddsNoSecondFault(t *testing.T) { testNextAddsNoSecondFault(t, sweep.Sample) }

func testNextAddsNoSecondFault(t *testing.T, cases sweep.Portion) {
	const runs = 2
	for _, s := range sweep.Cases(cases, scenarios.All()) {
		if !slices.ContainsFunc(s.Default().Machine().Events(), steprun.IsFault) {
			continue
		}
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			reader := newPageReader(t, s)
			main := reader.MainRun()
			ofTicket := countFaults(reader.Known().Run(parseLink(t, s.ID+"?p=report")))
			random := rand.New(rand.NewPCG(7, 0))
			for range runs {
				var faults []address.Address
				for _, step := range random.Perm(main.Step) {
					if faults == nil {
						faults = reader.Faults(main.AtStep(step))
					}
				}
				if faults == nil {
					t.Fatal("no step of the main run offers a fault")
				}
				start := reader.Known().Run(faults[random.IntN(len(faults))])
				end := reader.pressNext(start.Addr(), never).Run
				byReader := countFaults(start)
				for action, count := range countFaults(end) {
					if most := max(1, byReader[action], ofTicket[action]); count > most {
						t.Errorf("from %s, Next leads to %d faults %q, want at most %d", start.Addr(), count, action, most)
					}
				}
			}
		})
	}
}

func TestLargeNextEndsOnlyWhereNothingCanEndTheHalt(t *testing.T) {
	testNextAfterFaults(t, reports(), 8)
}
