package walkthroughview

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/render/pseudocode"
)

// patchCode returns the diff that a chapter is about, with the lines that ran up to the step shown.
// It returns nil if there is none, or while a question is open.
func (ch shownChapter) patchCode() templ.Component {
	if !ch.isAboutPatch() || ch.hasOpenQuestion() {
		return nil
	}
	if ch.isTurnPending() && len(ch.Move.Components()) > 1 {
		patch, _ := pseudocode.Diffs(ch.addr.Scenario) // the latest calls may be between other nodes than these
		return patch
	}
	if ch.isTurnPending() && ch.Move.At.Setup.Rejected() != "" {
		return nil // the run has not used that version yet, so the diff would be the patch's
	}
	at := ch.shownState()
	return pseudocode.Diff(at.Setup, ch.shownPart().Trace(), at.Step)
}

// isAboutPatch reports whether the chapter should show a diff. That is so if the reader flips a switch in it, or if
// it has no reader's turn and shows a version that has a diff. The second case excludes primers, and the last
// chapter, which needs the room for its links.
func (ch shownChapter) isAboutPatch() bool {
	if ch.Waits() {
		return ch.Move != nil && ch.Move.IsFlip()
	}
	s := ch.addr.Scenario
	hasDiff := func(sw engine.Switch) bool { return s.Diffs[ch.Shown.Address.Setup.Get(sw.Key)] != nil }
	return !ch.whole.IsPrimer && !ch.isFinalChapter() && slices.ContainsFunc(s.Switches, hasDiff)
}
