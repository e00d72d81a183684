package hdds16832

import "interleave/engine"

// buildMachine returns the scenario's machine for a setup.
func buildMachine(u engine.Setup) engine.Machine {
	m := newModel(u)
	actions := m.withWording(m.actions())
	if m.indexesPerWrite > 1 {
		for i, a := range actions {
			actions[i].Unless = m.withLogIndexes(a.Name, a.Unless)
		}
	}
	return engine.Compile(engine.Model[state]{
		Init:       m.initialState(),
		Actions:    actions,
		Properties: m.properties(),
		Panels:     m.panels(),
		Filter:     engine.Filter[state]{Facts: m.filterFacts, Needs: factsNeededByEvent},
		Parameters: m.searchParameters(),
		Names:      reasonNames(),
		Scene:      m.drawScene,
		Timeline:   m.timeline(),
		Differs:    m.compareOMs,
	})
}
