package commentary

import (
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/report/assess"
	"interleave/engine/verdict/patch"
)

// A PatchNote tells what the patch does in other runs. The zero value is no note.
type PatchNote struct {
	patch.Hint
	// Tone is that of the patch, if the note gives the reason for it. A note on a failure that only remains has none.
	Tone assess.Tone
}

// IsSet reports whether there is a note.
func (note PatchNote) IsSet() bool { return note.Rest != "" }

// String returns the note as a sentence after its sign, or "".
func (note PatchNote) String() string {
	return strings.TrimSpace(note.Tone.Mark() + " " + note.Condition + " " + note.Rest)
}

// judgePatch returns what the report's patch does, as far as the run's backend knows the searches.
func (com Commentary) judgePatch() patch.Result {
	return patch.Of(com.scenario()).Judge(com.Result.Searched)
}

// patchNote returns the note of the step. The end of a patched run says why the patch is not green, if it is amber or
// red. With a follow-up, it names what that leaves. Otherwise a run with a ✓ names the failure that belongs to its settings, from the step of the unpatched failure on.
func (com Commentary) patchNote() PatchNote {
	if grid, column, ok := com.finishedFollowUp(); ok {
		return PatchNote{Hint: grid.Remaining(column)}
	}
	if com.isFinale() && !com.hasOtherVersion() {
		result := com.judgePatch()
		if warning := result.Warning(); warning != "" {
			return PatchNote{patch.Hint{Condition: inOtherRuns + ",", Rest: warning}, result.Tone()}
		}
	}
	isPastFailure := com.ownBox().Sign == analysis.Good && com.Step >= com.Verdict.Boxes[0].Step
	if isPastFailure || com.isFinale() {
		return com.nearestFailure()
	}
	return PatchNote{}
}

// nearestFailure returns the note of [patch.Plan.Nearest], if the boxes show ✕ unpatched and ✓ patched.
func (com Commentary) nearestFailure() (note PatchNote) {
	if len(com.Verdict.Boxes) < 2 || com.hasOtherVersion() {
		return note
	}
	unpatched, patched := com.Verdict.Boxes[0], com.Verdict.Boxes[1]
	if unpatched.Sign != analysis.Bad || patched.Sign != analysis.Good || unpatched.Outlook != nil {
		return note
	}
	property := unpatched.Result.Summarize(unpatched.Step).Property
	note.Hint = patch.Of(com.scenario()).Nearest(com.Result.Address.Setup, property, com.Result.Searched)
	return note
}
