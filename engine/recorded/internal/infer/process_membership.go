package infer

import (
	"slices"

	"interleave/engine/recorded/internal/trace"
)

// When a node joins or leaves, the keys of its variables change. So do the keys of a store, and the positions of a
// queue. This file finds such keys, and the evidence that they are processes.

// withChangingKeys returns a copy of the trace in which a variable whose keys change has all the keys that it ever
// has. The events must not be numbered by this copy, because their codes are in links.
func withChangingKeys(t *trace.Trace) *trace.Trace {
	widened := *t
	widened.Keys = slices.Clone(t.Keys)
	for i, keys := range t.ChangingKeys {
		if keys != nil {
			widened.Keys[i] = keys
		}
	}
	return &widened
}

// changingCandidates returns the sets of names that look like processes, although some of them come or go.
func changingCandidates(t *trace.Trace, e nameEvidence) []*processCandidate {
	changing := *t
	changing.Keys = t.ChangingKeys
	return slices.DeleteFunc(findProcessCandidates(&changing, e), func(c *processCandidate) bool {
		return trace.IsNumber(c.names[0]) || numberedKey.MatchString(c.names[0])
	})
}

// considerChangingKeys completes a guess that has only looked at stable keys. If that found no processes, the members
// of a changing cluster become the processes. Other plausible keys are only offered.
func (lay *Topology) considerChangingKeys(e nameEvidence) {
	lay.mayJoin = map[string]bool{}
	for _, candidate := range changingCandidates(lay.Trace, e) {
		variable := candidate.variables[0].Name
		lay.mayJoin[variable] = lay.keyVariable == "" || candidate.acts(e)
		// The states of a graph outside its sample may have further keys.
		if lay.keyVariable == "" && candidate.isCluster(e) && !lay.Trace.IsSample {
			lay.Trace = withChangingKeys(lay.Trace)
			lay.mayHaveNoProcesses = true
			lay.ProcessSet = assignVariablesToProcesses(lay.Trace, appendSilentProcesses(candidate.names, e), variable)
		}
	}
}

// isCluster reports whether changing keys are very likely nodes. Unlike the keys of most stores, several of them exist
// from the start, have several variables, and act.
func (c *processCandidate) isCluster(e nameEvidence) bool {
	return len(c.variables) > 1 && len(c.variables[0].Value.Items) > 1 && c.acts(e)
}

// acts reports whether a key of c takes a step, or sends or receives a message.
func (c *processCandidate) acts(e nameEvidence) bool {
	return c.hasNameIn(e.actors) || c.hasNameIn(e.ends)
}

// chooseKeysOf makes the keys of a variable the processes, as the reader has asked.
func (lay *Topology) chooseKeysOf(variable string) {
	i := slices.IndexFunc(lay.Trace.States[0].Vars, func(v trace.Var) bool { return v.Name == variable })
	if lay.Trace.Keys[i] == nil {
		lay.Trace = withChangingKeys(lay.Trace)
	}
	lay.ProcessSet = assignVariablesToProcesses(lay.Trace, lay.Trace.Keys[i], variable)
}
