package commands

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/web/internal/setupwords"
	"interleave/web/internal/steprun"
)

// If a setting removes the bug, Apply leaves the reader at step 0 of a run that passes. Keeping that run after the next
// change would hide the bug: in HDDS-17458, even changing the setting back would lead to the control run.

// findAnew returns a run that shows the bug in a new setup, if the page of the earlier run says that no run does.
// It looks for one as a [refitter] would from the nearest main run. ok is false if it finds none.
func (ap Applier) findAnew(shown *analysis.Result, setup engine.Setup) (to address.Address, ok bool) {
	if shown.Address.Step > 0 {
		return to, false
	}
	if _, _, foundNone := steprun.FindsNoBug(analysis.Analyze(ap.Backend, shown.Address)); !foundNone {
		return to, false
	}
	f, ok := ap.newRefitter(shown, ap.nearestMainRun(setup), setup)
	if !ok {
		return to, false
	}
	f.isAnew = true

	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	run, ok := f.restore(unpatched)
	if !ok {
		run, ok = f.findRun(unpatched)
	}
	if !ok {
		return to, false
	}
	to = f.open(run)
	to.Refitted = 1
	return to, true
}

// nearestMainRun returns the main run that shows the bug and differs from a setup in the fewest settings, or nil.
func (ap Applier) nearestMainRun(setup engine.Setup) (nearest *analysis.Result) {
	distance := func(run *analysis.Result) int { return len(setupwords.Settings(setup, run.Address.Setup)) }
	for _, at := range steprun.PresetRuns(setup.Scenario()) {
		if preset, _ := steprun.PresetNamed(at.Scenario, at.Preset); !steprun.IsMainRun(preset) {
			continue
		}
		run := ap.replay(at)
		if _, hasBug := steprun.FindBug(run); !hasBug {
			continue
		}
		if nearest == nil || distance(run) < distance(nearest) {
			nearest = run
		}
	}
	return nearest
}
