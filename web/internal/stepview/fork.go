package stepview

import (
	"fmt"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/fix"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// forkButton returns the link back to the preset that r branches off, or the zero button. If there are several such
// presets, it prefers the report's run.
func forkButton(r *Run) (fork button) {
	s := r.addr.Scenario
	best := 0
	for i, other := range r.addr.Branches {
		path := r.addr.Path(other)
		back := r.addr.Onto(path, other.Step)
		label := "↩ original run"
		rank := 0
		for _, preset := range s.Presets {
			at, _ := r.places.Preset(s, preset.Name)
			n := len(at.Schedule)
			isOnBranch := n > other.Step && n <= len(path) && slices.Equal(at.Schedule, path[:n])
			isFirstInThisSetup := back.Preset == "" && at.Setup == r.addr.Setup
			if isOnBranch && (preset.IsReport() || isFirstInThisSetup) {
				back.Preset = preset.Name
				rank += address.MaxEvents
			}
		}
		if back.Preset == engine.ReportPresetName {
			label = "↩ " + setupwords.ReportRun(s)
			rank += address.MaxEvents
		}
		if rank > best {
			best = rank
			fork = newForkButton(label, r.link(back, fmt.Sprint("b.", i)), other.Step)
		}
	}
	if best == 0 {
		return reportForkButton(r)
	}
	return fork
}

// reportForkButton returns the link to the step of the report's run after which r diverges from it. It
// returns the zero button if r does not diverge, is a preset, has other settings, or is in a challenge
// or a comparison.
func reportForkButton(r *Run) button {
	report, ok := r.places.ReportRun(r.addr.Scenario)
	if !ok || !r.offers(withFuture) || r.addr.Compares() {
		return button{}
	}
	if _, isPreset := matchingPreset(r); isPreset || fix.Settings(report.Setup, r.setup) != "" {
		return button{}
	}
	n := 0
	for n < min(len(report.Schedule), len(r.addr.Schedule)) && report.Schedule[n] == r.addr.Schedule[n] {
		n++
	}
	if n == len(report.Schedule) || n == len(r.addr.Schedule) {
		return button{}
	}
	return newForkButton("↩ "+setupwords.ReportRun(r.addr.Scenario), page.Link{Href: r.places.Href(report.Under(r.setup).At(n))}, n)
}

func newForkButton(label string, back page.Link, n int) button {
	title := templ.Attributes{"title": fmt.Sprint("Back to the run that you left after step ", n)}
	return button{"mark-fork", label, back, title}
}
