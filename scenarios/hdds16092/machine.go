package hdds16092

import "interleave/engine"

// buildMachine compiles the model of a setup.
func buildMachine(setup engine.Setup) engine.Machine {
	m := newModel(setup)
	return engine.Compile(engine.Model[state]{
		Init:       m.initialState(),
		Actions:    m.withWording(m.actions()),
		Properties: m.properties(),
		Panels:     m.panels(),
		Scene:      m.drawScene,
		Timeline:   timeline(),
		Differs:    m.compareReplicas,
		Names:      engine.Names{"answer": answerTexts[:], "blocks": blockNames[:], "key": keyNames[:]},
	})
}
