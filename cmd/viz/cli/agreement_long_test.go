//go:build long

package cli

import (
	"slices"
	"testing"

	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/e2e/sweep"
	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/enginetest"
	"interleave/engine/explore/results"
)

// These runs stall, wait or leave work undone, and are too slow for the quick tests.
var slowDisputedRuns = []string{
	stalledRun,
	"/s/hdds-17458?e=f1",
	"/s/hdds-16832?v=a.put-first.b.put-first.c.put-first&e=st1.bs2.r1-2",
	"/s/hdds-16832?e=sn2&k=31&p=limit-waiting",
	"/s/hdds-17458?v=om1.wait.om2.wait.pause.on&e=a1.a1.a1.a1.a2.a2.a2.a2.p1.p2",
	"/s/hdds-17579?v=om1.ratis-waits.oms.1.prefill.5&e=rd1-d",
	"/s/hdds-17579?v=om1.term-check&e=w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.a2.cf2",
	"/s/hdds-16092?v=om1.compare.om2.compare.om3.compare.log.touch.stops.all" +
		"&e=a1.a1.c1.st1.w1.v1.en1.rs1.a2.a2.c2.st2.w2.v2.en2.a3.s3.w3.rs2.a3.c3.st3.w3.v3.en3.rs3",
}

func TestLargeOutputsAgreeOnPresets(t *testing.T) { testOutputsAgreeOnPresets(t, sweep.Sample) }

func testOutputsAgreeOnPresets(t *testing.T, cases sweep.Portion) {
	eachReport(t, func(t *testing.T, server pageServer, s *engine.Scenario) {
		for _, link := range sweep.Cases(cases, presetRuns(t, s)) {
			compareOutputs(t, server, link)
		}
	})
}

func TestLargeMenuAgreesWithBoxes(t *testing.T) { testMenuAgreesWithBoxes(t, sweep.Sample) }

func testMenuAgreesWithBoxes(t *testing.T, cases sweep.Portion) {
	for _, s := range sweep.Cases(cases, testScenarios()) {
		t.Run(s.ID, func(t *testing.T) { compareMenu(t, newPageServer(t), s) })
	}
}

func TestLargeOutputsAgreeOnThePatch(t *testing.T) { eachReport(t, comparePatchVerdicts) }

func TestLargeEachCrossReplaysToItsFailureWithItsFix(t *testing.T) { eachReport(t, compareCrosses) }

func TestLargeEachTickExcludesTheFailuresOfItsColumn(t *testing.T) { eachReport(t, compareTicks) }

func TestLargeOutputsAgreeOnRandomRuns(t *testing.T) { testOutputsAgreeOnRandomRuns(t, sweep.Sample) }

func testOutputsAgreeOnRandomRuns(t *testing.T, cases sweep.Portion) {
	const runs = 6
	eachReport(t, func(t *testing.T, server pageServer, s *engine.Scenario) {
		for _, link := range sweep.Cases(cases, slices.Concat(waitingRuns(s, 2), randomRuns(s, runs))) {
			compareOutputs(t, server, link)
			compareRetellings(t, server, link)
		}
	})
}

func TestLargeOutputsAgreeOnDisputedRuns(t *testing.T) {
	server := newPageServer(t)
	for _, link := range slowDisputedRuns {
		compareOutputs(t, server, link)
		compareRetellings(t, server, link)
	}
}

func TestLargeCheckAgreesWithPage(t *testing.T) {
	const maxStates = 30_000
	eachReport(t, func(t *testing.T, server pageServer, s *engine.Scenario) {
		stored := results.Read(s)
		for _, declared := range s.Setups {
			setup, _ := s.Named(declared.Name)
			if r := stored[setup]; r.Complete && r.States <= maxStates {
				compareCheck(t, server, setup)
			}
		}
	})
}

// eachReport runs a test for each report, with a server of its own.
func eachReport(t *testing.T, test func(*testing.T, pageServer, *engine.Scenario)) {
	for _, s := range testScenarios() {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			test(t, newPageServer(t), s)
		})
	}
}

// presetRuns returns the links of each preset: with its own versions, unpatched, patched, and with one other version.
// The other versions take turns.
func presetRuns(t *testing.T, s *engine.Scenario) (links []string) {
	for i, preset := range s.Presets {
		at, err := runarg.PresetAddress(s, preset.Name)
		if err != nil {
			t.Fatal(err)
		}
		setups := []engine.Setup{at.Setup}
		for _, role := range []engine.SetupRole{engine.SetupUnpatched, engine.SetupPatched} {
			if setup, ok := compare.WithRole(at.Setup, role); ok {
				setups = append(setups, setup)
			}
		}
		versions := compare.VersionSetups(at.Setup)
		if setup, err := at.Setup.With(versions[i%len(versions)].Set...); err == nil {
			setups = append(setups, setup)
		}
		for _, setup := range setups {
			if link := at.WithSetup(setup).String(); !slices.Contains(links, link) {
				links = append(links, link)
			}
		}
	}
	return links
}

// waitingRuns returns the links of at most count random runs that end by waiting for the reader. Some models have none.
func waitingRuns(s *engine.Scenario, count int) (links []string) {
	const maxTries = 200
	random := newRandom()
	for try := 0; try < maxTries && len(links) < count; try++ {
		at := enginetest.RandomRun(s, random)
		if analysis.Analyze(analysis.ReplayOnly(), at).RunEnding().Conclusion.WaitsFor != "" {
			links = append(links, at.String())
		}
	}
	return links
}
