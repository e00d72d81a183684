//go:build long

package stepview

import (
	"cmp"
	"math/rand/v2"
	"testing"

	"interleave/e2e/sweep"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
)

// This takes every step of each report beside its patch, to the end of both tails, and then random runs.
func TestMarksAreTheDifferencesInAllReports(t *testing.T) {
	testMarksAreTheDifferencesInAllReports(t, sweep.Sample)
}

func testMarksAreTheDifferencesInAllReports(t *testing.T, cases sweep.Portion) {
	for _, s := range sweep.Cases(cases, reports()) {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			c := newMarkCheck(t, s)
			setup, events, err := c.scenario.Preset("report")
			if err != nil {
				t.Fatal(err)
			}
			at := address.Of(c.scenario, setup, events).Beside(compare.Counterpart(setup).Setup)
			for step := range len(events) {
				c.checkPage(at.AtStep(step))
			}
			last := c.checkPage(at).position.Last
			for tail := 1; len(events)+tail <= last; tail++ {
				c.checkPage(at.InTail(tail))
			}
			c.checkRandomRuns(24)
			c.wantBothKinds()
		})
	}
}

// checkRandomRuns leaves random presets in their second half, and goes on with random events. The second run has the
// counterpart of the first run's versions, and half of the time another version on one node.
func (c *markCheck) checkRandomRuns(runs int) {
	random := rand.New(rand.NewPCG(1, 2))
	s := c.scenario
	for run := range runs {
		first, events, err := s.Preset(s.Presets[random.IntN(len(s.Presets))].Name)
		if err != nil {
			c.Fatal(err)
		}
		second := cmp.Or(compare.Counterpart(first).Setup, first)
		if run%2 == 1 {
			mixed := withOneOtherVersion(second)
			second = mixed[random.IntN(len(mixed))]
		}
		kept := len(events) - random.IntN(len(events)/2+1)
		c.checkRandomEvents(address.Of(s, first, events[:kept]).Beside(second), random)
	}
}

// checkRandomEvents checks the page at an address, and those after a few random events.
func (c *markCheck) checkRandomEvents(at address.Address, random *rand.Rand) {
	const pages = 6
	for range pages {
		next := c.checkPage(at).Next
		if len(next) == 0 {
			return
		}
		at = at.Then(next[random.IntN(len(next))].Event.Event)
	}
}

// withOneOtherVersion returns the valid setups that differ from the given one in the version of one node.
func withOneOtherVersion(setup engine.Setup) (all []engine.Setup) {
	for _, sw := range setup.Scenario().Switches {
		for _, choice := range sw.Choices {
			other, err := setup.With(engine.Assignment{Key: sw.Key, Choice: choice.Key})
			if sw.Version && err == nil && other != setup {
				all = append(all, other)
			}
		}
	}
	return all
}
