package hdds13086

import "interleave/engine"

// buildMachine returns the state machine of a setup.
func buildMachine(u engine.Setup) engine.Machine {
	m := newModel(u)
	return engine.Compile(engine.Model[state]{
		Init:       initialState(),
		Actions:    m.actions(),
		Properties: properties(),
		Panels:     m.panels(),
		Scene:      m.drawScene,
		Timeline:   timeline(),
		Names:      engine.Names{"peer": peerNames},
	})
}
