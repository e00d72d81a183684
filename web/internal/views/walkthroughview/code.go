package walkthroughview

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/render/pseudocode"
)

// patchCode returns the diff that a chapter is about, with the lines that ran up to the step shown.
// It returns nil if there is none, or while a question is open.
func (l shownChapter) patchCode() templ.Component {
	if !l.isAboutPatch() || l.hasOpenQuestion() {
		return nil
	}
	if l.isTurnPending() && len(l.Move.Components()) > 1 {
		patch, _ := pseudocode.Diffs(l.at.Scenario) // the latest calls may be between other nodes than these
		return patch
	}
	if l.isTurnPending() && l.Move.At.Setup.Rejected() != "" {
		return nil // the run has not used that version yet, so the diff would be the patch's
	}
	at := l.shownState()
	return pseudocode.Diff(at.Setup, l.shownPart().Trace(), at.Step)
}

// isAboutPatch reports whether the chapter should show a diff. That is so if the reader flips a switch in it, or if
// it has no reader's turn and shows a version that has a diff. The second case excludes primers, and the last
// chapter, which needs the room for its links.
func (l shownChapter) isAboutPatch() bool {
	if l.Waits() {
		return l.Move != nil && l.Move.IsFlip()
	}
	s := l.at.Scenario
	hasDiff := func(sw engine.Switch) bool { return s.Diffs[l.Shown.At.Setup.Get(sw.Key)] != nil }
	return !l.whole.IsPrimer && !l.isFinalChapter() && slices.ContainsFunc(s.Switches, hasDiff)
}
