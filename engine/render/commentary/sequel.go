package commentary

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/render/diagram"
)

// PatchedSteps returns the range of steps that "Now with the patch" plays in the patched run. first is the step
// before the patch takes effect. last is the end of the tail, or the first failure if the patched run fails too. ok
// is false unless the run has failed by the step shown, lacks the patch, and would have gone differently with it.
func (n Commentary) PatchedSteps() (first, last int, ok bool) {
	if failure := n.extended().Marks.Failure; failure < 0 || failure > n.Step {
		return 0, 0, false
	}
	patched := n.Result.UnderRole(engine.SetupPatched)
	if patched == nil || patched == n.Result || n.hasPatchEverywhere() {
		return 0, 0, false
	}
	first, last = StepsOfPatch(patched.Extended)
	return first, last, 0 <= first && first < min(n.Step, last)
}

// hasPatchEverywhere reports whether every patch switch is on at the step. Besides the patch itself, that is so after an
// upgrade, and for a version that contains the patch.
func (n Commentary) hasPatchEverywhere() bool {
	f := n.extended()
	for _, p := range compare.Patches(f.Setup) {
		if _, isPatched := diagram.NodeVersion(f.Setup, f.Trace, n.Step, p.Switch.Component); !isPatched {
			return false
		}
	}
	return true
}

// StepsOfPatch returns the range of [Commentary.PatchedSteps] for any patched run.
func StepsOfPatch(f *analysis.ExtendedRun) (first, last int) {
	last = min(f.Trace.Len(), address.MaxEvents)
	if f.Marks.Failure >= 0 {
		last = min(last, f.Marks.Failure)
	}
	return f.Marks.Acts - 1, last
}

// PatchOpening returns the two lines with which "Now with the patch" begins at a step, separated by a line
// break. The second says what the patch does, and is empty if the failure has nothing to do with it.
func (n Commentary) PatchOpening(first int) string {
	opening := fmt.Sprintf("Back to step %d, now with the patch\n", first)
	if s := n.Result.Summarize(n.extended().Marks.Failure); s.Patch != "" && !s.IsOtherProblem && !n.hasOtherVersion() {
		opening += "The patch: " + n.spell(s.Patch)
	}
	return opening
}

// consequencePreset names the preset that continues past the ticket's failure, until a user sees its effect.
// Package headline uses the same name for the button that leads to that preset.
const consequencePreset = "visible-again"

func (n Commentary) consequence() engine.Preset {
	for _, preset := range n.scenario().Presets {
		if preset.Name == consequencePreset {
			return preset
		}
	}
	return engine.Preset{}
}

// showsConsequence reports whether the step is the last step of consequencePreset, in that preset's own setup.
func (n Commentary) showsConsequence() bool {
	at := n.Result.At
	setup, events, err := n.scenario().Preset(consequencePreset)
	isThatRun := err == nil && at.Preset == consequencePreset && at.Setup == setup
	return isThatRun && n.Step == len(events)
}
