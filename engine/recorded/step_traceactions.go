package recorded

import (
	"slices"

	"interleave/engine/recorded/internal/read"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/recorded/stategraph"
	"interleave/engine/value"
)

// A graph that TLC has written without labels has no names of actions, but the trace beside it does. Pages use those
// names for the edges that the trace takes.

// edgeEnds identifies an edge without a label by the numbers of its two states.
type edgeEnds struct{ from, to int }

// findTraceActions returns the action of each step of a trace that has a name. way is the trace, located in v. It
// returns nil if the graph has labels.
func (g *graphSet) findTraceActions(v *version, t *read.ParsedTrace, path []graphStep) map[edgeEnds]trace.Action {
	if !v.Graph.Unlabelled || !v.sharesVariable(t) {
		return nil
	}
	groups := findActionGroups(t)
	actions := map[edgeEnds]trace.Action{}
	for i := range t.StepCount() {
		next, action, _ := t.Successor(i)
		edge := edgeEnds{path[i].to, path[i+1].to}
		if trace.OwnName(action) != "" && !groups[action.Name] && !g.isGuess(v, edge, t.VarsAt(next)) {
			actions[edge] = action
		}
	}
	return actions
}

// isGuess reports whether the start of an edge also leads to another state with the given values. That can happen if
// an ALIAS leaves variables out of the trace.
func (g *graphSet) isGuess(v *version, edge edgeEnds, values []trace.Var) bool {
	want := g.withGraphVariables(trace.State{Vars: values})
	if !slices.ContainsFunc(want.Vars, func(x trace.Var) bool { return x.Value.Kind == value.None }) {
		return false
	}
	return slices.ContainsFunc(v.Graph.Edges(edge.from, nil), func(e stategraph.Edge) bool {
		return int(e.To) != edge.to && g.stateOf(v, int(e.To)).AgreesWith(want)
	})
}

// traceActions returns the names that the trace has for edges, unless a variable names the steps.
func (m *graphMachine) traceActions() map[edgeEnds]trace.Action {
	if m.source != nil {
		return nil
	}
	return m.shownVersion.traceActions
}
