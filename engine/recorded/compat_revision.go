package recorded

import "slices"

// legacyProcessSet returns the processes that the keys of cells had in revisions 1 and 2. They are the result of
// [stableProcessSet], unless that mistakes slot or round numbers for processes.
func (c *processLayout) legacyProcessSet(t *Trace, chosen string) processSet {
	l := stableProcessSet(t, chosen)
	switch {
	case chosen != "" || !c.indexes[l.keyVariable]:
		return l
	case slices.ContainsFunc(t.States[0].Vars, func(v Var) bool { return v.Name == c.keyVariable }):
		return stableProcessSet(t, c.keyVariable)
	}
	return stableProcessSet(t, "none")
}

// needsLegacyCellAlias reports whether a variable was a single shared cell in an earlier revision, but is not now.
// The old cell was a correct reading of the file, so its key keeps working as an alias.
func (c *processLayout) needsLegacyCellAlias(v Var) bool {
	wasOneCell := !c.legacyProcesses.isPerProcess[v.Name]
	isSplit := c.isPerProcess[v.Name] || c.wrappers[v.Name] != nil
	if wasOneCell && (isSplit || isSVGFragment(v.Value)) {
		return true
	}
	return c.wasSharedInRevision3(v)
}

// wasSharedInRevision3 reports whether a variable, or a field of a wrapper, was one shared cell in
// revision 3.
func (c *processLayout) wasSharedInRevision3(v Var) bool {
	isPromoted := func(name string) bool { return c.promoted[name] }
	return len(c.promoted) > 0 && c.isPerProcess[v.Name] && slices.ContainsFunc(v.Value.Parts(), isPromoted)
}

// wasSharedField reports whether a field of a wrapper was a single shared cell in an earlier revision, but is not now.
func (c *processLayout) wasSharedField(field Var) bool {
	return c.wasSharedInRevision3(field) || c.wasShared(field.Name)
}

// cellRevision returns the revision of the cells of a trace.
func (c *processLayout) cellRevision(t *Trace) int {
	hasMoved := func(v Var) bool {
		return c.needsLegacyCellAlias(v) || c.legacyProcesses.isPerProcess[v.Name] && !c.isPerProcess[v.Name]
	}
	switch {
	case c.guessRevision > 0:
		return c.guessRevision
	case len(c.reordered) > 0:
		return 6
	case t.isCorrected:
		return 5
	case len(c.promoted) > 0:
		return 4
	case slices.ContainsFunc(t.States[0].Vars, hasMoved):
		return 3
	case !slices.Equal(c.legacyProcesses.names, slices.DeleteFunc(slices.Clone(c.names), c.isSilentProcess)):
		return 3
	case t.isRevised || c.indexes[stableProcessSet(t, "").keyVariable]:
		return 2
	}
	return 1
}
