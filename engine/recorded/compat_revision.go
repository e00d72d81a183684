package recorded

import (
	"slices"

	"interleave/engine/value"
)

// legacyProcessSet returns the processes that the keys of cells had in revisions 1 and 2. They are the result of
// [stableProcessSet], unless that mistakes slot or round numbers for processes.
func (c *processLayout) legacyProcessSet(t *stateTrace, chosen string) processSet {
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

// cellRevision returns the revision of the cells of the trace.
func (c *processLayout) cellRevision() int {
	t := c.original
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

// eachFormerCell calls add with each cell of a variable that an earlier revision had and this one lacks. These are
// whole variables that are split now, and the parts of variables that are shared now. v is as the file has it.
func (c *processLayout) eachFormerCell(v Var, add func(process, variable string, v value.Value)) {
	if c.needsLegacyCellAlias(v) || c.wasShared(v.Name) {
		add(noProcess, v.Name, v.Value)
	}
	for _, field := range c.wrappers.unpack([]Var{v}) {
		if isField := field.Name != v.Name; isField && c.wasSharedField(field) {
			add(noProcess, field.Name, field.Value)
		}
		if c.wasSplit(field.Name) {
			for i, process := range field.Value.Parts() {
				add(process, field.Name, field.Value.Items[i])
			}
		}
	}
}

// formerOwners returns the processes to which earlier guesses gave a part of a variable.
func (c *processLayout) formerOwners(variable string) (names []string) {
	for _, former := range c.formerGuesses {
		if former.isPerProcess[variable] {
			names = append(names, former.names...)
		}
	}
	return names
}
