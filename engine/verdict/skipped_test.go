package verdict_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/verdict"
	"interleave/scenarios"
)

// With this grain, a patched peer takes two steps to answer, and the ticket's events have only one.
const needsMoreEvents = "hdds-16810?v=grain.fine-2&k=12&p=report"

func TestSkippedTriggerGetsNoTick(t *testing.T) {
	for link, want := range map[string]verdict.Kind{
		needsMoreEvents:       verdict.Inconclusive,
		"hdds-16092?p=report": verdict.Safe, // it skips the failure itself
	} {
		run := analysis.Analyze(nil, parse(t, scenarios.All(), link))
		if got := verdict.OfEnding(run).Boxes[1].Kind; got != want {
			t.Errorf("with the patch, %s is %q, want %q", link, got, want)
		}
	}
}

func TestSwitchingInsertsTheEventsThatThePatchNeeds(t *testing.T) {
	run := analysis.Analyze(nil, parse(t, scenarios.All(), needsMoreEvents))
	switched := analysis.Analyze(nil, run.Switched(run.WithRole(engine.SetupPatched).Address))
	boxes := verdict.Of(switched).Boxes
	if boxes[0].Kind != verdict.Fails || boxes[1].Kind != verdict.Safe {
		t.Errorf("%s is %q unpatched and %q patched, want a failure and its cure", switched.Address, boxes[0].Kind, boxes[1].Kind)
	}
}
