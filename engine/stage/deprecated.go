package stage

import (
	"slices"

	"interleave/engine"
)

// HasWork reports whether a fair event would change the state at a step. It ignores events in which
// the model panics.
//
// Deprecated: No output forecasts whether replicas will agree.
func HasWork(t engine.Trace, step int) bool {
	state := t.Steps[step].State
	return slices.ContainsFunc(engine.Fair(t.Machine.Events()), func(event int) (changes bool) {
		_ = engine.Contain(func() { // the panic is reported when the event is really taken
			next, _, _ := t.Machine.Step(state, event)
			changes = next != state
		})
		return changes
	})
}

// Signs returns the legend entries for the item styles and flags in the scene, and always the one
// for "just changed".
//
// Deprecated: Use [Stage.UsedSigns], which knows the badges and what the options leave out.
func (s *Stage) Signs() Signs { return sceneLegendSigns(s.Scene) | signChanged }

// SurveySigns returns the legend entries that a setup needs in the run of its report and in a few
// seeded random runs. It may miss a rare one, so a legend should add those of the drawing beside it.
//
// Deprecated: Use [Stage.UsedSigns]. A legend lists what its stage shows.
func SurveySigns(setup engine.Setup) (signs Signs) {
	const walks, steps = 4, 40
	m := setup.Machine()
	var traces []engine.Trace
	if _, events, err := setup.Scenario().Preset(engine.ReportPresetName); err == nil {
		traces = append(traces, engine.Replay(m, events))
	}
	for seed := range uint64(walks) {
		random := seed
		t := engine.Replay(m, nil)
		for t.Len() < steps {
			can, _ := t.Next(t.Len())
			if len(can) == 0 {
				break
			}
			random = random*6364136223846793005 + 1442695040888963407 // a linear congruential generator
			t = t.Further(engine.Schedule{can[(random>>33)%uint64(len(can))].Event.Event})
		}
		traces = append(traces, t)
	}
	for _, t := range traces {
		for step := 0; step <= t.Len(); step++ {
			signs |= sceneLegendSigns(sceneAt(t, step))
		}
	}
	return signs
}
