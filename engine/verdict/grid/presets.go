package grid

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
)

// preferPresets lets the plain failures of a row play the row's preset, wherever that fails too. It does so only if
// the ticket's bug violates the same property, because the shortest counterexample may then show the ticket's bug
// instead. For example, unpatched HDDS-16810 has a false BCSID long before it has the race of the row "old tree".
func (p *Plan) preferPresets(row, bug Row) {
	if row.Presets == nil {
		return
	}
	for i, cell := range row.Cells {
		if cell.Sign != Fails || !bug.HasProperty(cell.Property) {
			continue
		}
		key := presetKey{preset: row.Presets[0], column: i, property: cell.Property}
		known, isKnown := p.presetRuns.Load(key)
		if !isKnown {
			known, _ = p.presetRuns.LoadOrStore(key, p.replayPreset(cell.Run.Scenario, key))
		}
		if run := known.(address.Address); run.Scenario != nil {
			row.Cells[i].Run = run
		}
	}
}

type presetKey struct {
	preset, property string
	column           int
}

// replayPreset returns the run of a preset with the versions of a column, up to the step that violates a property. The
// address has no scenario if no step does, or if an earlier event cannot happen.
func (p *Plan) replayPreset(s *engine.Scenario, key presetKey) (none address.Address) {
	own, events, _ := s.Preset(key.preset)
	base, _ := compare.WithRole(own, engine.SetupUnpatched)
	setup, isAllowed := p.declared.Columns[key.column].In(base)
	if !isAllowed {
		return none
	}
	isViolated := func(v engine.Verdict) bool { return v.Property == key.property && v.Outcome == engine.Broken }
	for n, step := range engine.Replay(setup.Machine(), events).Steps {
		if !step.Happened() {
			return none
		}
		if slices.ContainsFunc(step.Verdicts, isViolated) {
			return address.Of(s, setup, events[:n])
		}
	}
	return none
}
