package challenges

import (
	"interleave/engine"
	"interleave/engine/compare"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
	"interleave/web/internal/views/stepview/related"
)

// patchedAttemptButton returns the button that replays all events of a player with the patch, on the step page. It
// is the zero button if the report has no patch.
func patchedAttemptButton(r *steprun.Run) (b controls.Button) {
	at := r.Addr().State().AtStep(r.Trace().Len())
	patched, hasPatch := compare.WithRole(r.Setup(), engine.SetupPatched)
	if !hasPatch || patched == r.Setup() {
		return b
	}
	r.TryModelCall(func() { b = related.WithPatchButton(r.OnStepPage(at)) })
	if !b.Link.IsSet() { // the patch does not act, so there is nothing to play
		carried := steprun.SwitchVersions(r.Replays(), at, at.WithSetup(patched))
		b = controls.Button{ID: "with-patch", Label: "Now with the patch", Link: page.Link{Href: r.URLs().Href(carried)}}
	}
	return b
}
