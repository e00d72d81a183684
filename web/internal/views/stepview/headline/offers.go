package headline

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
	"interleave/engine/verdict/patch"
	"interleave/web/internal/controls"
	"interleave/web/internal/setupwords"
	"interleave/web/internal/steprun"
	"interleave/web/internal/views/stepview/related"
)

// consequenceButton returns the link from the failure of a main run to what a user of the system then notices, or the
// zero button.
func consequenceButton(r *steprun.Run) controls.Button {
	step := r.Addr().Step
	preset, ok := r.Addr().Scenario.Offered(engine.AtTicketFailure)
	if !ok || step != r.OwnExtendedRun().Landmarks.Failure || !hasWatchedMainRun(r) {
		return controls.Button{}
	}
	at, _ := r.URLs().Preset(r.Addr().Scenario, preset.Name)
	return related.PlayButton(r, "consequence", preset.Offer.Label, at.AtStep(len(at.Schedule)), step)
}

// deadEndButton returns the main button at the end of a patched run whose replicas cannot converge, or the zero button.
func deadEndButton(r *steprun.Run) controls.Button {
	preset, ok := r.Addr().Scenario.Offered(engine.AtDeadEnd)
	if !ok || !r.EndsApart() {
		return controls.Button{}
	}
	return playPresetButton(r, "other-run", preset)
}

// ticketRunButton returns the main button at a preset's failure that neither the unpatched code nor the patch has, as in
// an old release. The patch has nothing to show there, so the button plays the ticket's run.
func ticketRunButton(r *steprun.Run) controls.Button {
	report, hasReport := r.Addr().Scenario.ReportPreset()
	own, isPreset := r.MatchingPreset()
	if !hasReport || !isPreset || own.IsReport() || !r.HasFailed() || !r.Verdict().IsMixed() {
		return controls.Button{}
	}
	for _, box := range r.Verdict().Boxes {
		if box.Setup != r.Setup() && (box.Result == nil || box.Result.Extended.Landmarks.Failure >= 0) {
			return controls.Button{}
		}
	}
	report.Offer.Label = "See the ticket’s run"
	return playPresetButton(r, "other-run", report)
}

// offerAtLimit returns what is fair to say at a failure of the patch that the ticket states, and a link to a run in
// which the patch does better. It returns "" if the report has no such run with the settings of r.
func offerAtLimit(r *steprun.Run) (line string, link controls.Button) {
	s := r.Addr().Scenario
	preset, ok := s.Offered(engine.AtStatedLimit)
	if !ok || r.Addr().Step != r.OwnExtendedRun().Landmarks.Failure {
		return "", link
	}
	at, _ := r.URLs().Preset(s, preset.Name)
	if !differsOnlyInBounds(r.Setup(), at.Setup) || !r.Commentary().IsStatedLimit() {
		return "", link
	}
	return "The " + patch.Ticket(s) + " states this limit. " + sentences.Sentence(preset.Title), playPresetButton(r, "better-run", preset)
}

// differsOnlyInBounds reports whether two setups are the same, apart from the settings of [engine.Scenario.Budgets].
func differsOnlyInBounds(setup, other engine.Setup) bool {
	return !slices.ContainsFunc(setup.Against(other), func(a engine.Assignment) bool {
		return !slices.ContainsFunc(setup.Scenario().Budgets, func(b engine.Budget) bool { return b.Setting == a.Key })
	})
}

// playPresetButton returns the button of an offer, which plays its preset from the start to its failure, or else to the
// end of its tail.
func playPresetButton(r *steprun.Run, id string, preset engine.Preset) (b controls.Button) {
	r.TryModelCall(func() {
		at, _ := r.URLs().Preset(r.Addr().Scenario, preset.Name)
		f := analysis.Analyze(r.Replays().CachedOnly(), at).Extended
		last := steprun.LastTailStep(f)
		if f.Landmarks.Failure >= 0 {
			last = min(last, f.Landmarks.Failure)
		}
		b = related.PlayButton(r, id, preset.Offer.Label, f.AddressAt(at, last).AtStep(0), 0)
		b.Attributes["data-plays-to"] = fmt.Sprint(last)
		b.Attributes["data-opening"] = "Another run: " + setupwords.RunTitle(at.Scenario, preset) + "\n" + sentences.Sentence(preset.Title)
		b.Attributes["data-unseen"] = true
	})
	return b
}
