package hdds17458

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
)

// buildMachine compiles the model of a setup.
func buildMachine(setup engine.Setup) engine.Machine {
	return engine.Compile(newModel(setup).engineModel())
}

// engineModel returns the model in the form that [engine.Compile] takes.
func (m *model) engineModel() engine.Model[state] {
	return engine.Model[state]{
		Init:       m.initialState(),
		Actions:    m.withWording(m.actions()),
		Properties: m.properties(),
		Panels:     m.panels(),
		Scene:      m.drawScene,
		Timeline:   m.timeline(),
		Differs:    m.compareReplicas,
		Names:      engine.Names{"answer": om.AnswerNames()},
	}
}
