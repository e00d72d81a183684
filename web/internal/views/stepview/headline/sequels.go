package headline

import (
	"interleave/engine/address"
	"interleave/engine/continuation"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
	"interleave/web/internal/urls"
	"interleave/web/internal/views/stepview/related"
)

// sequelButton returns the button that plays the natural next run, or the zero button. After a failure, the patch comes
// first. If that button continues r, the continuation is returned too.
func sequelButton(r *steprun.Run) (b controls.Button, c continuation.Continuation) {
	if r.HasLongAddress() {
		return b, c
	}
	if b = related.WithPatchButton(r); b.Link.IsSet() {
		return b, c
	}
	if c = continuationOf(r); c.IsSet() {
		return continuationButton(r, c), c
	}
	if b = ticketRunButton(r); b.Link.IsSet() {
		return b, c
	}
	return deadEndButton(r), c
}

// hasWatchedMainRun reports whether the reader has watched a main run up to its failure or its end. The main runs
// are the report's own run and the shorter run that the start page plays.
func hasWatchedMainRun(r *steprun.Run) bool {
	s := r.Addr().Scenario
	report, _ := r.URLs().ReportRun(s)
	short, _ := urls.PictureRun(r.URLs(), s)
	for _, run := range []address.Address{report, short} {
		isThatRun := r.Addr().Preset != "" && r.Addr().Preset == run.Preset && r.Setup() == run.Setup
		if isThatRun && (r.HasFailed() || r.Addr().Step >= len(run.Schedule)) {
			return true
		}
	}
	return false
}

// checkButton returns the link from the end of a patched run to Check.
func checkButton(r *steprun.Run, label string) controls.Button {
	return controls.Button{ID: "every-order", Label: label, Link: page.Link{Href: r.URLs().Check(r.Addr().Scenario.Default())}}
}

func nextBugButton(r *steprun.Run) controls.Button {
	return controls.Button{ID: "next-bug", Label: "Next bug", Link: page.Link{Href: urls.NextBug(r.URLs(), r.Addr().Scenario)}}
}
