package commands

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/engine/report/assess"
	"interleave/web/internal/replays"
	"interleave/web/internal/steprun"
)

// Apply leaves out the events that new settings make impossible, and brings them back with the earlier settings.
// An event is possible if the unpatched code or a version of the address can take it.

// possibleEvents returns those of the given events that are possible in the setups of an address, and their steps.
func (ap Applier) possibleEvents(a address.Address, all engine.Schedule) (events engine.Schedule, steps []int) {
	unpatched, _ := compare.WithRole(a.Setup, engine.SetupUnpatched)
	var runs []engine.Trace
	for _, setup := range []engine.Setup{unpatched, a.Setup, a.Given(a.Compares())} {
		runs = append(runs, ap.Cache.Replay(setup, all))
	}
	for i, event := range all {
		step := i + 1
		if slices.ContainsFunc(runs, func(run engine.Trace) bool { return run.Steps[step].Happened() }) {
			events = append(events, event)
			steps = append(steps, step)
		}
	}
	return events, steps
}

// withoutImpossibleEvents returns an address with only its possible events. It shows the same event, or else the last
// one before it that is left. ok is false if all events are possible.
func (ap Applier) withoutImpossibleEvents(a address.Address) (fitted address.Address, ok bool) {
	events, steps := ap.possibleEvents(a, a.Schedule)
	if len(events) == len(a.Schedule) {
		return a, false
	}
	step, _ := slices.BinarySearch(steps, a.Step+1)
	return address.Of(a.Scenario, a.Setup, events).AtStep(step), true
}

// findUncutRun returns the run that the reader may have had before Apply left out some events. That is a branch, or a
// preset with the new settings, of which the old settings leave exactly the events of from. to is from with the new
// settings.
func (ap Applier) findUncutRun(from, to address.Address) (address.Address, bool) {
	var candidates []address.Address
	for _, b := range to.Branches {
		candidates = append(candidates, address.Of(to.Scenario, to.Setup, to.Path(b)))
	}
	for _, preset := range steprun.PresetRuns(to.Scenario) {
		if len(to.Schedule) > 0 && assess.Settings(preset.Setup, to.Setup) == "" {
			candidates = append(candidates, preset.WithSetup(to.Setup))
		}
	}
	for _, whole := range candidates {
		before, steps := ap.possibleEvents(from, whole.Schedule)
		now, _ := ap.possibleEvents(to, whole.Schedule)
		wasCut := slices.Equal(before, from.Schedule) && len(before) < len(whole.Schedule)
		if !wasCut || len(now) < len(whole.Schedule) {
			continue
		}
		if ap.versionsEndingWithBug(ap.replay(whole)) != nil {
			continue // Apply would have searched from that run, and not cut it
		}
		if from.Step == len(from.Schedule) {
			return whole, true
		}
		return whole.AtStep(slices.Insert(steps, 0, 0)[from.Step]), true
	}
	return to, false
}

// replaceEvents returns kept with the events and the step of run. The result notes where they differ from those of from.
func replaceEvents(from, kept, run address.Address) address.Address {
	to := kept.BranchTo(run.Schedule, run.Step)
	to.Preset = run.Preset
	to.Display.Ending = false
	to = to.AtStep(run.Step) // this drops what no longer applies, such as a preset with other events
	to.Refitted = replays.CommonLength(from.Schedule, run.Schedule) + 1
	return to
}
