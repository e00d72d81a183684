//go:build long

package continuation_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// followedUpRuns returns the ends of presets and of random runs, after a follow-up.
func followedUpRuns(t *testing.T) (all []address.Address) {
	random := rand.New(rand.NewPCG(2, 24))
	for _, link := range []string{
		"/s/hdds-16810?p=patched-b", "/s/hdds-16810?p=limit", "/s/hdds-16810?p=limit-order", "/s/hdds-16810?p=limit-tree-race",
		"/s/hdds-17579?p=limit", "/s/etcd-13766?p=limit",
	} {
		preset := linkTo(t, link)
		starts := []address.Address{preset}
		for range 3 {
			events := slices.Clone(preset.Schedule[:random.IntN(len(preset.Schedule)+1)])
			for range 12 {
				if can, _ := backend.Replay(preset.Setup, events).Next(len(events)); can != nil {
					events = append(events, can[random.IntN(len(can))].Event.Event)
				}
			}
			starts = append(starts, address.Of(preset.Scenario, preset.Setup, events))
		}
		for _, start := range starts {
			if end, hasFollowUp := lastStop(start); hasFollowUp {
				all = append(all, end)
			}
		}
	}
	if len(all) < 10 {
		t.Fatalf("only %d runs have a follow-up, so the sample shows little", len(all))
	}
	return all
}

// An ending is what a box says about its versions.
type ending struct {
	Versions string
	Outcome  analysis.Outcome
}

func endingsOf(at address.Address) (all []ending) {
	for _, box := range boxesOf(at) {
		all = append(all, ending{box.Setup.Label(), box.Outcome})
	}
	return all
}

func lastState(at address.Address) engine.State {
	trace := backend.Extend(at.Setup, at.Schedule).Trace
	return trace.Steps[trace.Len()].State
}

func TestEachBoxLeadsToTheOthersAndBack(t *testing.T) {
	for _, end := range followedUpRuns(t) {
		boxes := boxesOf(end)
		if !boxes[1].Result.Extended.EndsBadly() {
			t.Errorf("the patch alone passes %s, want the failure that has led to the follow-up", end)
		}
		name, _ := analysis.Analyze(backend, end).Preset()
		at := end
		for _, i := range []int{1, 2, 0, 2, 1, 0, 1, 2} {
			at = click(t, at, boxes[i].Setup)
			if diff := gocmp.Diff(endingsOf(end), endingsOf(at)); diff != "" {
				t.Errorf("%s leads to %s, with other boxes (-want +got):\n%s", end, at, diff)
			}
			if got, _ := analysis.Analyze(backend, at).Preset(); name != "" && got != name {
				t.Errorf("%s leads to %s, which has the preset %q, want %q", end, at, got, name)
			}
		}
		if lastState(at) != lastState(end) {
			t.Errorf("%s comes back as %s, which ends in another state", end, at)
		}
	}
}
