package timelinebar

import (
	"fmt"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/assess"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/replays"
	"interleave/web/internal/setupwords"
	"interleave/web/internal/steprun"
)

// forkButton returns the link back to the preset that r branches off, or the zero button. If there are several such
// presets, it prefers the report's run.
func forkButton(r *steprun.Run) (fork controls.Button) {
	s := r.Addr().Scenario
	best := 0
	for i, other := range r.Addr().Branches {
		path := r.Addr().Path(other)
		back := r.Addr().BranchTo(path, other.Step)
		label := "↩ original run"
		rank := 0
		for _, preset := range s.Presets {
			at, _ := r.URLs().Preset(s, preset.Name)
			n := len(at.Schedule)
			isOnBranch := n > other.Step && n <= len(path) && slices.Equal(at.Schedule, path[:n])
			isFirstInThisSetup := back.Preset == "" && at.Setup == r.Addr().Setup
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
			fork = newForkButton(label, r.Link(back, fmt.Sprint("b.", i)), other.Step)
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
func reportForkButton(r *steprun.Run) controls.Button {
	report, ok := r.URLs().ReportRun(r.Addr().Scenario)
	if !ok || !r.Offers(steprun.FeatureFuture) || r.Addr().Compares() {
		return controls.Button{}
	}
	if _, isPreset := r.MatchingPreset(); isPreset || assess.Settings(report.Setup, r.Setup()) != "" {
		return controls.Button{}
	}
	n := replays.CommonLength(report.Schedule, r.Addr().Schedule)
	if n == len(report.Schedule) || n == len(r.Addr().Schedule) {
		return controls.Button{}
	}
	return newForkButton("↩ "+setupwords.ReportRun(r.Addr().Scenario), page.Link{Href: r.URLs().Href(report.WithSetup(r.Setup()).AtStep(n))}, n)
}

func newForkButton(label string, back page.Link, n int) controls.Button {
	title := templ.Attributes{"title": fmt.Sprint("Back to the run that you left after step ", n)}
	return controls.Button{ID: "mark-fork", Label: label, Link: back, Attributes: title}
}
