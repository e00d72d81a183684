//go:build long

package stepview

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/scenarios"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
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
func TestLargeNextAddsNoSecondFault(t *testing.T) {
	const runs = 2
	for _, s := range scenarios.All() {
		if !slices.ContainsFunc(s.Default().Machine().Events(), isFault) {
			continue
		}
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			sr := newSlotReader(t, s)
			main, _ := places.PictureRun(sr.places, s)
			random := rand.New(rand.NewPCG(7, 0))
			for range runs {
				var links []page.Link
				for _, step := range random.Perm(main.Step) {
					if links == nil {
						links = faultsAt(sr.pageAt(main.At(step)))
					}
				}
				if links == nil {
					t.Fatal("no step of the main run offers a fault")
				}
				start := sr.follow(links[random.IntN(len(links))]).Run
				end := sr.pressNext(start.addr, never).Run
				byReader := countFaults(start.trace, start.addr.Step)
				for action, count := range countFaults(end.trace, end.addr.Step) {
					if most := max(1, byReader[action], faultsOfTicket(end)[action]); count > most {
						t.Errorf("from %s, Next leads to %d faults %q, want at most %d", start.addr, count, action, most)
					}
				}
			}
		})
	}
}
