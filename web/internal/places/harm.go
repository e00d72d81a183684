package places

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// brokenStep returns the step at which a preset violates the property that it is about. If the run's main
// violation is of another property, it returns the step of the failure instead, because that other property
// may only describe a cause. ok is then false unless the failure occurs within the preset's own events.
func brokenStep(run *analysis.Account, preset engine.Preset) (step int, ok bool) {
	v, ok := run.Run().MainViolation()
	if !ok || v.Property == preset.Headline {
		return v.Step, ok
	}
	f := run.Forecast
	if f == nil {
		return v.Step, true
	}
	return f.Marks.Harm, f.Marks.Harm >= 0 && f.Marks.Harm <= f.Own
}

// recordHarmAddress records the address at which the preset of a known limitation reaches its failure. It
// records nothing if the run has no failure.
func (index presetIndex) recordHarmAddress(preset address.Address, run *analysis.Account) {
	f := run.Forecast
	if f == nil {
		return
	}
	if at, ok := f.Failure(); ok {
		at.Preset = preset.Preset
		index.harms[at.Preset] = at
	}
}

// LimitRun returns the address that shows a known limitation. That is the step of its failure, even if the
// failure comes only in the tail, after the preset's own events. For a limitation without a failure, it is
// the address at which the preset opens.
func LimitRun(p *Places, s *engine.Scenario, preset string) (a address.Address, ok bool) {
	if a, ok = p.presetIndexOf(s).harms[preset]; ok {
		return a, true
	}
	return p.Preset(s, preset)
}
