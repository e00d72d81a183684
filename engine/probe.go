package engine

// Probe is one call of a property, a guard or an effect in a fixed state, for benchmarks and
// allocation checks.
type Probe struct {
	What string // "the guard of a2"
	Call func()
}

// Probes returns a function, for benchmarks, for each call of the model that a search makes in
// state s: every property, every guard, and the effect of every event that can happen. The slice
// next holds the states that those effects lead to.
func Probes(m Machine, s State) (probes []Probe, next []State) {
	return m.(prober).probes(s)
}

// A prober is a machine that supports [Probes]. Every compiled one does.
type prober interface {
	probes(State) ([]Probe, []State)
}

func (c *compiled[S]) probes(state State) (all []Probe, next []State) {
	s := state.(S)
	scratch := new(S)
	for i := range c.model.Properties {
		fails := c.model.Properties[i].Fails
		all = append(all, Probe{c.propertyName(i), func() { fails(&s) }})
	}
	for i, step := range c.steps {
		if c.events[i].Absent != "" {
			continue
		}
		unless := step.action.Unless
		do := step.action.Do
		at := step.at
		all = append(all, Probe{c.guardName(i), func() { unless(&s, at) }})
		if !unless(&s, at).Well() {
			continue
		}
		after := s
		do(&after, at, nil)
		next = append(next, after)
		all = append(all, Probe{c.effectName(i), func() {
			*scratch = s
			do(scratch, at, nil)
		}})
	}
	return all, next
}
