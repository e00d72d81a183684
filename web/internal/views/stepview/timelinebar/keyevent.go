package timelinebar

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/render/timeline"
	"interleave/web/internal/controls"
	"interleave/web/internal/steprun"
)

const nextKeyEventLabel = "Next key event"

// newKeyEventButton returns ▶▶, the right half of Next. It leads to the next key event of any track, or else to the
// last step that the timeline draws. At that step it is disabled.
//
// The page's script goes to the step that the button names, so it leads to the same step with and without JavaScript.
func newKeyEventButton(at steprun.Position, tracks []timeline.Track) *controls.StepButton {
	step := max(at.Step, at.LastDrawn())
	isAhead := func(e timeline.Event) bool { return e.Step > at.Step }
	for _, track := range tracks {
		if i := slices.IndexFunc(track.Run.Events, isAhead); i >= 0 {
			step = min(step, track.Run.Events[i].Step)
		}
	}
	b := at.StepButton(step)
	b.Attributes = templ.Attributes{}
	if b.Link.IsSet() {
		b.Attributes = controls.StepLinkAttributes(step)
	}
	b.Attributes["title"] = nextKeyEventLabel
	return &b
}
