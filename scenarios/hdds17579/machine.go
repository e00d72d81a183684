package hdds17579

import "interleave/engine"

// buildMachine returns the scenario's machine for a setup.
func buildMachine(u engine.Setup) engine.Machine {
	m := newModel(u)
	model := engine.Model[state]{
		Init:       m.initialState(),
		Actions:    m.withWording(m.actions()),
		Properties: m.properties(),
		Panels:     m.panels(),
		Filter:     engine.Filter[state]{Facts: m.filterFacts, Needs: factsNeededByEvent},
		Parameters: m.searchParameters(),
		Names: engine.Names{
			"om":      omNames,
			"mode":    modeNames,
			"way":     wayNames,
			"status":  statusWords,
			"bucket":  bucketNames,
			"answers": answerCellKeys,
		},
		Scene:    m.drawScene,
		Timeline: m.timeline(),
	}
	if m.members.Len() > 1 {
		model.Differs = m.compareApplied
	}
	return engine.Compile(model)
}
