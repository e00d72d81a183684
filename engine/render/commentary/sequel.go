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
func (com Commentary) PatchedSteps() (first, last int, ok bool) {
	if failure := com.extended().Landmarks.Failure; failure < 0 || failure > com.Step {
		return 0, 0, false
	}
	patched := com.Result.WithRole(engine.SetupPatched)
	if patched == nil || patched == com.Result || com.hasPatchEverywhere() {
		return 0, 0, false
	}
	first, last = StepsOfPatch(patched.Extended)
	return first, last, 0 <= first && first < min(com.Step, last)
}

// hasPatchEverywhere reports whether every patch switch is on at the step. Besides the patch itself, that is so after an
// upgrade, and for a version that contains the patch.
func (com Commentary) hasPatchEverywhere() bool {
	f := com.extended()
	for _, p := range compare.Patches(f.Setup) {
		if _, isPatched := diagram.NodeVersion(f.Setup, f.Trace, com.Step, p.Switch.Component); !isPatched {
			return false
		}
	}
	return true
}

// StepsOfPatch returns the range of [Commentary.PatchedSteps] for any patched run.
func StepsOfPatch(f *analysis.ExtendedRun) (first, last int) {
	last = min(f.Trace.Len(), address.MaxEvents)
	if f.Landmarks.Failure >= 0 {
		last = min(last, f.Landmarks.Failure)
	}
	return f.Landmarks.Acts - 1, last
}

// PatchOpening returns the two lines with which "Now with the patch" begins at a step, separated by a line
// break. The second says what the patch does, and is empty if the failure has nothing to do with it.
func (com Commentary) PatchOpening(first int) string {
	opening := fmt.Sprintf("Back to step %d, now with the patch\n", first)
	if s := com.Result.Summarize(com.extended().Landmarks.Failure); s.Patch != "" && !s.IsOtherProblem && !com.hasOtherVersion() {
		opening += "The patch: " + com.spell(s.Patch)
	}
	return opening
}

// consequence returns the title of the preset that continues the ticket's failure until a client notices it. It returns
// "" unless the step is the last one of that preset, in the preset's own setup.
func (com Commentary) consequence() string {
	at := com.Result.Address
	preset, ok := com.scenario().Offered(engine.AtTicketFailure)
	if !ok || at.Preset != preset.Name {
		return ""
	}
	if setup, events, _ := com.scenario().Preset(preset.Name); at.Setup != setup || com.Step != len(events) {
		return ""
	}
	return preset.Title
}
