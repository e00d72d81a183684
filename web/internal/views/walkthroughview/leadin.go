package walkthroughview

import (
	"slices"
	"strings"

	"interleave/engine/teach/walkthrough"
)

// A withheldText is the part of a chapter's text that stays invisible while its lead-in plays. It keeps its room, so
// that nothing moves when it appears.
type withheldText string

const (
	withholdsNothing withheldText = ""
	withholdsRest    withheldText = "rest" // all but the first paragraph
	withholdsAll     withheldText = "all"
)

// isPlayingLeadIn reports whether the page shows one of the steps that lead to the state with which the chapter's
// text begins.
func (ch shownChapter) isPlayingLeadIn() bool {
	if !ch.addr.HasStep || ch.addr.Answer != "" || ch.isReaderNote() {
		return false
	}
	return !ch.playbackRange().isOptional
}

// withheldText returns what the reader does not see yet. A text describes the state after the lead-in, so the steps
// before that would contradict it. Only a first paragraph that sets the scene is shown at once: others follow it, and
// it refers to nothing in the diagram but nodes.
func (ch shownChapter) withheldText() withheldText {
	if !ch.isPlayingLeadIn() {
		return withholdsNothing
	}
	narrated := ch.First()
	first, _, hasMore := strings.Cut(narrated.Text, "\n\n")
	refersToState := func(mark string) bool {
		m, _ := narrated.Fill(mark)
		return m.Cell != "" || m.Place != "" || m.Targets != ""
	}
	if !hasMore || slices.ContainsFunc(walkthrough.Marks(first), refersToState) {
		return withholdsAll
	}
	return withholdsRest
}
