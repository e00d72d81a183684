package headline

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/verdict/patch"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/steprun"
	"interleave/web/internal/views/stepview/related"
)

// sequelButton returns the button that plays the natural next run: "Now with the patch" after a failure, "See the
// follow-up" after a failure of the patched version, or "See a run that converges". It returns the zero button if
// none applies.
func sequelButton(r *steprun.Run) controls.Button {
	switch {
	case r.HasLongAddress():
		return controls.Button{}
	case r.HasFailed() && isPatchedPreset(r):
		return followUpButton(r)
	case r.HasFailed():
		return related.WithPatchButton(r)
	}
	return convergingRunButton(r)
}

// isPatchedPreset reports whether r is a preset in its own setup, in which all nodes have the patch.
func isPatchedPreset(r *steprun.Run) bool {
	preset, ok := r.Places().Preset(r.Addr().Scenario, r.Addr().Preset)
	if !ok || preset.Setup != r.Setup() {
		return false
	}
	patched, _ := compare.WithRole(r.Setup(), engine.SetupPatched)
	return patched == r.Setup()
}

// followUpButton returns the button that replays the preset of r with a follow-up of the patch, or the zero button
// if the report declares none for it.
func followUpButton(r *steprun.Run) (b controls.Button) {
	r.TryModelCall(func() {
		if run, ok := patch.Of(r.Addr().Scenario).FollowUpRun(r.Addr().Preset); ok {
			b = related.PlayButton(r, "follow-up", "See the follow-up", run.At(0), 0)
			b.Attributes["data-plays-to"] = fmt.Sprint(run.Step)
		}
	})
	return b
}

// convergingPreset names the preset that the page offers after a patched run whose replicas cannot converge.
const convergingPreset = "converges"

// convergingRunButton returns "See a run that converges", which plays the report's [convergingPreset] to the end
// of its tail. It returns the zero button if the report has no such preset, or if [steprun.Run.EndsApart] is false.
func convergingRunButton(r *steprun.Run) controls.Button {
	at, ok := r.Places().Preset(r.Addr().Scenario, convergingPreset)
	if !ok || !r.EndsApart() {
		return controls.Button{}
	}
	b := related.PlayButton(r, "converging-run", "See a run that converges", at.At(0), 0)
	r.TryModelCall(func() {
		f := analysis.Analyze(r.Source(), at).Extended
		b.Attributes["data-plays-to"] = fmt.Sprint(steprun.LastTailStep(f))
		// Open with a caption on how this run's setup differs. Without it, Play would move on before the reader has read
		// that.
		if start, _ := f.Trace.Scene(0); start.Outlook != "" {
			b.Attributes["data-opening"] = "Now a run that converges\n" + start.Outlook
			b.Attributes["data-unseen"] = true
		}
	})
	return b
}

// consequencePreset names the preset that continues the ticket's failure until a user of the system notices it.
const consequencePreset = "visible-again"

// consequenceButton returns the button that plays the report's [consequencePreset] on from the failure that r
// shows, or the zero button.
func consequenceButton(r *steprun.Run) controls.Button {
	s := r.Addr().Scenario
	step := r.Addr().Step
	at, ok := r.Places().Preset(s, consequencePreset)
	if !ok || step != r.OwnExtendedRun().Marks.Failure || !hasWatchedMainRun(r) {
		return controls.Button{}
	}
	return related.PlayButton(r, "consequence", "See it come back", at.At(len(at.Schedule)), step)
}

// hasWatchedMainRun reports whether the reader has watched a main run up to its failure or its end. The main runs
// are the report's own run and the shorter run that the start page plays.
func hasWatchedMainRun(r *steprun.Run) bool {
	s := r.Addr().Scenario
	report, _ := r.Places().ReportRun(s)
	short, _ := places.PictureRun(r.Places(), s)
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
	return controls.Button{ID: "every-order", Label: label, Link: page.Link{Href: r.Places().Check(r.Addr().Scenario.Default())}}
}

func nextBugButton(r *steprun.Run) controls.Button {
	return controls.Button{ID: "next-bug", Label: "Next bug", Link: page.Link{Href: places.NextBug(r.Places(), r.Addr().Scenario)}}
}
