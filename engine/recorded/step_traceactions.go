package recorded

import (
	"slices"

	"interleave/engine/recorded/stategraph"
	"interleave/engine/value"
)

// A graph that TLC has written without labels has no names of actions, but the trace beside it does. Pages use those
// names for the edges that the trace takes.

// edgeEnds identifies an edge without a label by the numbers of its two states.
type edgeEnds struct{ from, to int }

// findTraceActions returns the action of each step of a trace that has a name. way is the trace, located in v. It
// returns nil if the graph has labels.
func (a *graphSet) findTraceActions(v *version, t *Trace, way []graphStep) map[edgeEnds]Action {
	if !v.Graph.Unlabelled || !v.sharesVariable(t) {
		return nil
	}
	groups := t.findActionGroups()
	actions := map[edgeEnds]Action{}
	for i := range t.stepCount() {
		next, action, _ := t.successor(i)
		edge := edgeEnds{way[i].to, way[i+1].to}
		if ownName(action) != "" && !groups[action.Name] && !a.isGuess(v, edge, t.varsAt(next)) {
			actions[edge] = action
		}
	}
	return actions
}

// isGuess reports whether the start of an edge also leads to another state with the given values. That can happen if
// an ALIAS leaves variables out of the trace.
func (a *graphSet) isGuess(v *version, edge edgeEnds, values []Var) bool {
	want := a.withGraphVariables(State{Vars: values})
	if !slices.ContainsFunc(want.Vars, func(x Var) bool { return x.Value.Kind == value.None }) {
		return false
	}
	return slices.ContainsFunc(v.Graph.Edges(edge.from, nil), func(e stategraph.Edge) bool {
		return int(e.To) != edge.to && a.stateOf(v, int(e.To)).agreesWith(want)
	})
}

// traceActions returns the names that the trace has for edges, unless a variable names the steps.
func (s *graphMachine) traceActions() map[edgeEnds]Action {
	if s.source != nil {
		return nil
	}
	return s.shownVersion.traceActions
}
