package recorded

import (
	"slices"

	"interleave/engine/value"
)

// When a node joins or leaves, the keys of its variables change. So do the keys of a store, and the positions of a
// queue. This file finds such keys, and the evidence that they are processes.

// withChangingKeys returns a copy of the trace in which a variable whose keys change has all the keys that it ever
// has. The events must not be numbered by this copy, because their codes are in links.
func (t *stateTrace) withChangingKeys() *stateTrace {
	widened := *t
	widened.keys = slices.Clone(t.keys)
	for i, keys := range t.changingKeys {
		if keys != nil {
			widened.keys[i] = keys
		}
	}
	return &widened
}

// collectKeys returns all keys of a variable in the order in which they appear, or nil if they cannot be processes.
func (t *stateTrace) collectKeys(variable int) (keys []string) {
	fits := true
	hasNames := false
	isEverEmpty := false
	t.eachValue(variable, func(v value.Value) {
		fits = fits && mayHaveProcessKeys(v) && len(keys) <= maxGuessedProcesses
		if !fits {
			return
		}
		hasNames = hasNames || len(v.Keys) > 0
		isEverEmpty = isEverEmpty || len(v.Items) == 0
		for _, key := range v.Parts() {
			if !slices.Contains(keys, key) {
				keys = append(keys, key)
			}
		}
	})
	if !fits || len(keys) > maxGuessedProcesses {
		return nil
	}
	if isEverEmpty && !hasNames { // the positions of a queue
		return nil
	}
	return keys
}

// mayHaveProcessKeys reports whether a value is missing, or is a small function on plain values.
func mayHaveProcessKeys(v value.Value) bool {
	switch v.Kind {
	case value.None:
		return true
	case value.Map, value.Record, value.Sequence:
		return v.Notation != value.Variant && len(v.Items) <= maxGuessedProcesses && !slices.ContainsFunc(v.Keys, value.Value.HasMembers)
	}
	return false
}

// changingCandidates returns the sets of names that look like processes, although some of them come or go.
func (t *stateTrace) changingCandidates(e nameEvidence) []*processCandidate {
	changing := *t
	changing.keys = t.changingKeys
	return slices.DeleteFunc(changing.processCandidates(e), func(c *processCandidate) bool {
		return isNumber(c.names[0]) || numberedKey.MatchString(c.names[0])
	})
}

// considerChangingKeys completes a guess that has only looked at stable keys. If that found no processes, the members
// of a changing cluster become the processes. Other plausible keys are only offered.
func (c *processLayout) considerChangingKeys(e nameEvidence) {
	c.mayJoin = map[string]bool{}
	for _, candidate := range c.trace.changingCandidates(e) {
		variable := candidate.variables[0].Name
		c.mayJoin[variable] = c.keyVariable == "" || candidate.acts(e)
		// The states of a graph outside its sample may have further keys.
		if c.keyVariable == "" && candidate.isCluster(e) && !c.trace.sampled {
			c.trace = c.trace.withChangingKeys()
			c.mayHaveNoProcesses = true
			c.processSet = c.trace.assignVariablesToProcesses(appendSilentProcesses(candidate.names, e), variable)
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
func (c *processLayout) chooseKeysOf(variable string) {
	i := slices.IndexFunc(c.trace.States[0].Vars, func(v Var) bool { return v.Name == variable })
	if c.trace.keys[i] == nil {
		c.trace = c.trace.withChangingKeys()
	}
	c.processSet = c.trace.assignVariablesToProcesses(c.trace.keys[i], variable)
}
