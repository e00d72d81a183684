package stepview

import (
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/web/internal/places"
)

var signTones = map[analysis.Sign]fix.Tone{analysis.Good: fix.Good, analysis.Warning: fix.Warning, analysis.Bad: fix.Bad}

// modelStepHeadline returns the headline of the step shown, for a run of a model: the step's event,
// or what the chosen version of the code does instead of that event.
func modelStepHeadline(r *Run) string {
	if r.addr.Step == 0 {
		return eventHeadline(r)
	}
	return r.capitalize(r.forecast.Headline(r.addr.Step))
}

// hasWatchedMainRun reports whether the step shown is at or after the failure or the end of the report's own run, or of
// the shorter one that the start page plays.
func hasWatchedMainRun(r *Run) bool {
	s := r.addr.Scenario
	report, _ := r.places.ReportRun(s)
	short, _ := places.PictureRun(r.places, s)
	for _, run := range []address.Address{report, short} {
		if r.addr.Preset != "" && r.addr.Preset == run.Preset && r.setup == run.Setup && (hasFailed(r) || r.addr.Step >= len(run.Schedule)) {
			return true
		}
	}
	return false
}
