package etcd13766

import "interleave/engine"

// buildMachine compiles the model of a setup.
func buildMachine(setup engine.Setup) engine.Machine {
	m := newModel(setup)
	differs := m.compareMembers
	if m.memberCount == 1 {
		differs = nil
	}
	return engine.Compile(engine.Model[state]{
		Actions:    withWording(m.actions(setup)),
		Properties: m.properties(),
		Names:      engine.Names{"key": keys},
		View:       m.buildView, Scene: m.drawScene, Timeline: m.timeline(), Differs: differs,
	})
}
