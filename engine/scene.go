package engine

import "interleave/engine/scene"

// Drawer is a [Machine] that can declare the drawing of its states. A compiled [Model] is one.
type Drawer interface {
	// Scene draws a state. It returns false if the machine declares no drawing.
	Scene(State, scene.Context) (scene.Scene, bool)
}

func (c *compiled[S]) Scene(state State, context scene.Context) (scene.Scene, bool) {
	if c.model.Scene == nil {
		return scene.Scene{}, false
	}
	s := state.(S)
	defer repanicWithName(func() string { return "the scene" })
	return c.model.Scene(&s, context), true
}

// Scene returns the drawing that the model declares for step n, or false if it declares none.
func (t Trace) Scene(n int) (scene.Scene, bool) { return t.drawScene(n, nil) }

// drawScene is Scene with a function for [scene.Context.Asked].
func (t Trace) drawScene(n int, asked func(property string)) (scene.Scene, bool) {
	drawer, ok := t.Machine.(Drawer)
	if !ok {
		return scene.Scene{}, false
	}
	context := scene.Context{Tallies: t.Steps[n].Tallies, Step: n, Asked: asked, StateAt: func(step int) any { return t.Steps[step].State }}
	if n > 0 && t.Steps[n].Happened() {
		context.Event = string(t.Event(n).Event)
	}
	for _, v := range t.Steps[n].Properties {
		if v.IsRequiredViolation() {
			context.Broken = append(context.Broken, v.Property)
		}
	}
	defer repanicWithEvents(t.lazyEventCodes(n))
	return drawer.Scene(t.Steps[n].State, context)
}

// A replicaComparer is a machine that gives access to [Model.Differs].
type replicaComparer interface {
	canCompareReplicas() bool
	replicaDifference(State) (Reason, Names)
}

func (c *compiled[S]) canCompareReplicas() bool { return c.model.Differs != nil }

func (c *compiled[S]) replicaDifference(state State) (Reason, Names) {
	s := state.(S)
	defer repanicWithName(func() string { return "the comparison of the replicas" })
	return c.model.Differs(&s), c.model.Names
}

// ComparesReplicas reports whether the model defines [Model.Differs].
func (t Trace) ComparesReplicas() bool {
	c, ok := t.Machine.(replicaComparer)
	return ok && c.canCompareReplicas()
}

// ReplicasDiffer reports whether [Model.Differs] finds a difference between the replicas at step n.
// It returns false if the model has no such function.
func (t Trace) ReplicasDiffer(n int) bool {
	reason, _ := t.replicaDifferenceAt(n)
	return !reason.Well()
}

// ReplicaDifference returns how the replicas differ at step n, such as "only one of om1 and om2 has
// bucket b". It returns "" if they agree, or if the model has no [Model.Differs].
func (t Trace) ReplicaDifference(n int) string {
	reason, names := t.replicaDifferenceAt(n)
	return reason.Say(names)
}

func (t Trace) replicaDifferenceAt(n int) (Reason, Names) {
	if !t.ComparesReplicas() {
		return Reason{}, nil
	}
	return t.Machine.(replicaComparer).replicaDifference(t.Steps[n].State)
}
