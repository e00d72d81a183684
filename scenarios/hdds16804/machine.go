package hdds16804

import "interleave/engine"

// buildMachine returns the state machine of a setup.
func buildMachine(u engine.Setup) engine.Machine {
	m := newModel(u)
	return engine.Compile(engine.Model[state]{
		Init:       m.initialState(),
		Actions:    m.actions(),
		Properties: m.properties(),
		Panels:     m.panels(),
		Scene:      m.drawScene,
		Timeline:   m.timeline(),
		Names:      reasonNames(),
	})
}
