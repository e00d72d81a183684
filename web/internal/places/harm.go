package places

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// brokenStep returns the step at which a preset breaks the rule that it is about, or else does harm.
// Another rule that only describes a cause does not count.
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

// recordHarmAddress records the address at which the run of a known limit does harm, if it does.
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

// LimitRun returns the address that shows a known limit: its harm, also if that comes only after the
// preset's own events. For a limit without harm it is where the preset opens.
func LimitRun(p *Places, s *engine.Scenario, preset string) (a address.Address, ok bool) {
	if a, ok = p.presetIndexOf(s).harms[preset]; ok {
		return a, true
	}
	return p.Preset(s, preset)
}
