package kit

import "interleave/engine"

// LastDecisiveCall returns the last call of a function, up to the step of at, in which the bug or its
// fix took effect. It returns 0 and nil if there is none.
func LastDecisiveCall(at engine.Moment, function string) (step int, call *engine.Call) {
	for step = at.Step; step > 0; step-- {
		for _, call := range at.Trace.Steps[step].Effects.Calls {
			if call.Function == function && call.Decisive != "" {
				return step, call
			}
		}
	}
	return 0, nil
}

// LastStep returns the last step up to limit whose event has happened and satisfies matches, or 0.
func LastStep(t engine.Trace, limit int, matches func(step int, e engine.EventInfo) bool) int {
	for step := limit; step > 0; step-- {
		if t.Steps[step].Happened() && matches(step, t.Event(step)) {
			return step
		}
	}
	return 0
}

// EventsOf names the events of some actions on one node, for [engine.Race].
func EventsOf(node string, actions ...string) (names []string) {
	for _, action := range actions {
		names = append(names, action+":"+node)
	}
	return names
}

// IndexOf returns the [engine.Arg.N] of the node with this name, or -1.
func IndexOf(nodes []engine.Arg, name string) int8 {
	for _, node := range nodes {
		if node.Name == name {
			return node.N
		}
	}
	return -1
}
