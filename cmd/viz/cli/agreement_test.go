//go:build long

package cli

import (
	"math/rand/v2"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
)

// The tests of agreement take the page as the truth, and compare every other output with it. They read only what a
// user gets. This file chooses the runs, and agreementruns_test.go compares their outputs.

// disputedRuns has a link for each way in which outputs have disagreed.
var disputedRuns = map[string]string{
	"inevitable failure":  "/s/hdds-13086?p=patched",
	"step into the tail":  "/s/hdds-13086?a=1&p=patched",
	"waits for a resume":  pausedRun,
	"waits for a restart": crashedRun,
	"another run fails":   "/s/hdds-17458?v=om1.wait-one.om2.wait-one&p=naive",
	"moved event":         movedRun,
	"inconclusive":        "/s/hdds-17458?e=f1",
}

func TestOutputsAgree(t *testing.T) {
	server := newPageServer(t)
	for name, link := range disputedRuns {
		t.Run(name, func(t *testing.T) { compareOutputs(t, server, link) })
	}
	t.Run("random run", func(t *testing.T) {
		link := randomRuns(testScenarios()[0], 1)[0]
		compareOutputs(t, server, link)
		compareRetellings(t, server, link)
	})
}

func TestMenuAgreesWithBoxes(t *testing.T) {
	compareMenu(t, newPageServer(t), engine.Find(testScenarios(), "hdds-13086"))
}

func TestCheckAgreesWithPage(t *testing.T) {
	server := newPageServer(t)
	s := engine.Find(testScenarios(), "hdds-17458")
	for _, name := range []string{"shipped", "patched", "wait-paused"} {
		setup, _ := s.Named(name)
		t.Run(name, func(t *testing.T) { compareCheck(t, server, setup) })
	}
}

// newRandom returns a generator with a fixed seed, so that each run of a test has the same cases.
func newRandom() *rand.Rand { return rand.New(rand.NewPCG(53, 2)) }

// randomRuns returns the links of runs that leave a preset and go on with random events, including faults.
func randomRuns(s *engine.Scenario, count int) (links []string) {
	random := newRandom()
	for range count {
		links = append(links, enginetest.RandomRun(s, random).String())
	}
	return links
}
