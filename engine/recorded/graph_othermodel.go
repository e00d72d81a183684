package recorded

import (
	"slices"

	"interleave/engine/recorded/internal/read"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/recorded/stategraph"
)

// A trace is located in a graph by the variables that both have. If there are none, any path of the right length fits.
// The graph may then be of another model, or the trace may have an ALIAS that renames all variables. Only the names of
// the actions can tell the two apart.

// maxComparedEdges bounds the work of [version.contradictsActions].
const maxComparedEdges = 2_000_000

// sharesVariable reports whether the graph has a variable of a trace.
func (v *version) sharesVariable(t *read.ParsedTrace) bool {
	return slices.ContainsFunc(t.States[0].Vars, func(x trace.Var) bool { return slices.Contains(v.Graph.Vars, x.Name) })
}

// isOfOtherModel reports whether the graph has neither a variable of a trace nor its sequence of actions.
func (v *version) isOfOtherModel(t *read.ParsedTrace) bool {
	return !v.sharesVariable(t) && v.contradictsActions(t)
}

// contradictsActions reports whether no path from a first state has the names of a trace's actions. A name such as Next
// fits any other name. Arguments do not count, because older versions of TLC omit them. It returns false if it cannot
// tell within [maxComparedEdges].
func (v *version) contradictsActions(t *read.ParsedTrace) bool {
	if v.Graph.Unlabelled {
		return false
	}
	names := make([]string, len(v.Graph.Labels))
	for i, label := range v.Graph.Labels {
		names[i] = trace.OwnName(trace.ParseActionCall(label))
	}
	reached := v.Graph.First
	compared := 0
	var edges []stategraph.Edge
	for from := range t.StepCount() {
		_, action, _ := t.Successor(from)
		name := trace.OwnName(action)
		var next []int
		for _, state := range reached {
			edges = v.Graph.Edges(state, edges[:0])
			compared += len(edges)
			if compared > maxComparedEdges {
				return false
			}
			for _, e := range edges {
				if name == "" || names[e.Label] == "" || names[e.Label] == name {
					next = append(next, int(e.To))
				}
			}
		}
		if next == nil {
			return true
		}
		slices.Sort(next)
		reached = slices.Compact(next)
	}
	return false
}

// findOtherModel returns a version of another model, if a trace can be followed only in such versions. Otherwise it
// returns nil. A trace that can be followed in no version is left to [graphSet.locateTrace], which refuses it.
func (g *graphSet) findOtherModel(t *read.ParsedTrace) *version {
	var other *version
	for i := range g.versions {
		v := &g.versions[i]
		if other == nil && i == len(g.versions)-1 && v.sharesVariable(t) {
			return nil // which saves following the trace in the usual case
		}
		if _, err := g.followTrace(v, t); err != nil {
			continue
		}
		if !v.isOfOtherModel(t) {
			return nil
		}
		other = v
	}
	return other
}

// describeDoubt returns a notice if the states of a trace in the graph are only a guess, and otherwise nil.
func (v *version) describeDoubt(t *read.ParsedTrace) []string {
	if v.sharesVariable(t) {
		return nil
	}
	return []string{"No variable of the trace is in " + v.fileName() + ", so the graph may be of another model. Open the trace alone to see its own states."}
}
