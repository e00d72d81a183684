package hdds16810

import "interleave/engine"

// buildMachine returns the state machine of a setup.
func buildMachine(u engine.Setup) engine.Machine {
	m := newModel(u)
	if m.unpatchedTwin != nil {
		return m.lockstepMachine()
	}
	return engine.Compile(engine.Model[state]{
		Init:       m.init,
		Actions:    m.actions(),
		Properties: m.properties(),
		Panels:     m.panels(),
		Names:      reasonNames(),
		Scene:      m.drawScene,
		Timeline:   m.timeline(),
		Differs:    m.firstDifference,
	})
}
