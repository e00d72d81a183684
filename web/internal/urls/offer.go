package urls

import (
	"cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// OfferedRun returns the address to which the menu of runs leads for a preset: the step that the preset is about.
func OfferedRun(p *URLs, s *engine.Scenario, preset engine.Preset) address.Address {
	for _, entry := range p.presets[s.ID].entries() {
		if entry.preset.Name == preset.Name {
			return entry.at
		}
	}
	return address.Address{}
}

// OfferedSetup returns the setup of [OfferedRun]. It replays nothing.
func OfferedSetup(s *engine.Scenario, preset engine.Preset) engine.Setup {
	if impact, ok := offeredImpact(s, preset); ok && declaredStep(preset) == 0 {
		return impact.Run.Setup
	}
	setup, _, _ := s.Preset(preset.Name) // the scenario has parsed its presets before
	return setup
}

// declaredStep returns the step at which the author of a preset wants it to open, or 0.
func declaredStep(preset engine.Preset) int { return cmp.Or(preset.ShowAt, preset.CostAt) }

// offeredImpact returns the first impact that names a preset. The report's own run has none, because it must open at
// its failure.
func offeredImpact(s *engine.Scenario, preset engine.Preset) (Impact, bool) {
	if preset.IsReport() {
		return Impact{}, false
	}
	for _, impact := range Impacts(s) {
		if impact.Mistake == nil && impact.Preset.Name == preset.Name {
			return impact, true
		}
	}
	return Impact{}, false
}

// offeredStep returns the step that a preset is about. [engine.Preset.ShowAt] states the rule. It panics if the model
// does.
func offeredStep(backend analysis.Backend, preset engine.Preset, opened openedPreset) address.Address {
	run := analysis.Analyze(backend, opened.at)
	f := run.Extended
	if step := declaredStep(preset); step > 0 {
		return f.AddressAt(opened.at, step)
	}
	if impact, ok := offeredImpact(opened.at.Scenario, preset); ok {
		at, _ := impact.Step(backend) // Report tells the author if no step shows the impact
		return at
	}
	if opened.failure.Scenario != nil {
		return opened.failure
	}
	failsBeforeEnd := opened.fails && opened.at.Step < f.StepsBeforeTail
	if failsBeforeEnd || f.OutcomeAt(f.StepsBeforeTail) == analysis.Failed {
		return opened.at
	}
	if f.Landmarks.Acts >= 0 && preventsFailure(run) {
		return f.AddressAt(opened.at, f.Trace.Len()) // there the headline has the verdict and any warning
	}
	if f.Landmarks.Acts > 0 && isPatched(opened.at.Setup) {
		return f.AddressAt(opened.at, f.Landmarks.Acts)
	}
	return opened.at.AtStep(lastKeyEvent(f))
}

// preventsFailure reports whether a run passes, although the same events fail unpatched.
func preventsFailure(run *analysis.Result) bool {
	if run.Extended.Landmarks.Failure >= 0 {
		return false
	}
	unpatched := run.WithRole(engine.SetupUnpatched)
	return unpatched != nil && unpatched.Extended.Landmarks.Failure >= 0
}

// lastKeyEvent returns the last of a run's own steps that the timeline names, or else its end.
func lastKeyEvent(f *analysis.ExtendedRun) int {
	for step := f.StepsBeforeTail; step > 0; step-- {
		if f.Trace.KeyEvent(step).Name != "" {
			return step
		}
	}
	return f.StepsBeforeTail
}
