package hdds16810

import "interleave/engine"

// statePair is the state after one schedule in two setups: this one, and the same without the patch.
type statePair struct{ here, unpatched state }

// lockstepMachine returns the machine that runs both setups side by side.
func (m *model) lockstepMachine() engine.Machine {
	model := engine.Model[statePair]{
		Init:     statePair{m.init, m.unpatchedTwin.init},
		Panels:   m.pairPanels(),
		Names:    reasonNames(),
		Scene:    m.drawLockstepScene,
		Timeline: m.lockstepTimeline(),
		Differs:  func(p *statePair) engine.Reason { return m.firstDifference(&p.here) },
	}
	twins := m.unpatchedTwin.actions()
	for i, a := range m.actions() {
		model.Actions = append(model.Actions, lockstepAction(a, twins[i]))
	}
	for _, p := range m.properties() {
		model.Properties = append(model.Properties, engine.Property[statePair]{Name: p.Name, Title: p.Title, Kind: p.Kind, Again: p.Again,
			Fails: func(s *statePair) engine.Reason { return p.Fails(&s.here) }})
	}
	model.Properties = append(model.Properties, m.lockstepProperty())
	return engine.Compile(model)
}

// lockstepAction combines action a of this setup with its unpatched twin. An event must be possible in both setups,
// with two exceptions. A raise happens in each setup that has something to raise. A serve need only be possible in
// this setup, because only a patched peer answers in two steps.
func lockstepAction(a, twin action) engine.Action[statePair] {
	c := engine.Action[statePair]{
		Name:   a.Name,
		Key:    a.Key,
		Group:  a.Group,
		Fair:   a.Fair,
		Each:   a.Each,
		Label:  a.Label,
		Ozone:  a.Ozone,
		Absent: a.Absent,
	}
	raise := a.Name == "raise"
	serve := a.Name == "serve"
	c.Unless = func(p *statePair, at engine.At) engine.Reason {
		here, unpatched := a.Unless(&p.here, at), twin.Unless(&p.unpatched, at)
		switch {
		case unpatched.Well() && (here.Well() || raise):
			return engine.Reason{}
		case !here.Well() || raise || serve:
			return here
		}
		return engine.Because("without the patch, it first raises its BCSID")
	}
	c.Do = func(p *statePair, at engine.At, r *engine.Recorder) {
		if twin.Unless(&p.unpatched, at).Well() {
			twin.Do(&p.unpatched, at, nil)
		}
		if a.Unless(&p.here, at).Well() {
			a.Do(&p.here, at, r)
		}
	}
	if a.Says != nil {
		c.Says = func(p *statePair, at engine.At) engine.Words {
			if a.Unless(&p.here, at).Well() {
				return a.Says(&p.here, at)
			}
			w := twin.Says(&p.unpatched, at)
			w.Sentence += ", but only in the unpatched run alongside"
			return w
		}
	}
	return c
}
