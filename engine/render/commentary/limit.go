package commentary

import (
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/report/findings"
)

// A limitNote is the amber note on what the patch does not fix in other runs. The zero value is no note.
type limitNote struct {
	warning string
	preset  string // that shows the finding; "" if the note is about no particular run
}

// limitNote returns the note of the step. A run with a ✓ names the gap that belongs to its settings, from the step of
// the unpatched failure on. If there is no such gap, the end of a patched run names the report's first gap.
func (n Commentary) limitNote() limitNote {
	isPastFailure := n.ownBox().Sign == analysis.Good && n.Step >= n.Verdict.Boxes[0].Step
	if isPastFailure || n.isFinale() {
		if note := n.nearestGap(); note.warning != "" {
			return note
		}
	}
	if !n.isFinale() || n.hasOtherVersion() {
		return limitNote{}
	}
	return limitNote{warning: findings.Warning(n.scenario())}
}

// nearestGap returns the note of [findings.Nearest], if the boxes show ✕ unpatched and ✓ patched.
func (n Commentary) nearestGap() (note limitNote) {
	if len(n.Verdict.Boxes) < 2 || n.hasOtherVersion() {
		return note
	}
	unpatched, patched := n.Verdict.Boxes[0], n.Verdict.Boxes[1]
	if unpatched.Sign != analysis.Bad || patched.Sign != analysis.Good || unpatched.Outlook != nil {
		return note
	}
	note.warning, note.preset = findings.Nearest(n.Result.At.Setup, unpatched.Of.Summarize(unpatched.Step).Property)
	return note
}

// addLimitNote ends the line with a note, unless that is the zero value.
func (h *Headline) addLimitNote(note limitNote) {
	if note.warning == "" {
		return
	}
	h.Line = strings.TrimSpace(h.Line + " " + limitSign + note.warning)
	h.NamesFinding = true
	h.GapPreset = note.preset
}

// splitLine divides Line into the result of this run, and the patch's limit in other runs. The limit is what follows
// limitSign, or "".
func (h Headline) splitLine() (result, limit string) {
	i := strings.LastIndex(h.Line, limitSign)
	if !h.NamesFinding || i < 0 {
		return h.Line, ""
	}
	return strings.TrimSpace(h.Line[:i]), h.Line[i+len(limitSign):]
}

// splitLimit divides a limit into its condition, such as "In other runs,", and the rest.
func splitLimit(limit string) (condition, rest string) {
	condition, rest, _ = strings.Cut(limit, ", ")
	return condition + ",", rest
}
