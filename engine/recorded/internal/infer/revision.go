package infer

import (
	"slices"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// legacyProcessSet returns the processes that the keys of cells had in revisions 1 and 2. They are the result of
// [StableProcessSet], unless that mistakes slot or round numbers for processes.
func (c *Layout) legacyProcessSet(t *trace.Trace, chosen string) ProcessSet {
	l := StableProcessSet(t, chosen)
	switch {
	case chosen != "" || !c.indexes[l.keyVariable]:
		return l
	case slices.ContainsFunc(t.States[0].Vars, func(v trace.Var) bool { return v.Name == c.keyVariable }):
		return StableProcessSet(t, c.keyVariable)
	}
	return StableProcessSet(t, "none")
}

// needsLegacyCellAlias reports whether a variable was a single shared cell in an earlier revision, but is not now.
// The old cell was a correct reading of the file, so its key keeps working as an alias.
func (c *Layout) needsLegacyCellAlias(v trace.Var) bool {
	wasOneCell := !c.legacyProcesses.IsPerProcess[v.Name]
	isSplit := c.IsPerProcess[v.Name] || c.Wrappers[v.Name] != nil
	if wasOneCell && (isSplit || trace.IsSVGFragment(v.Value)) {
		return true
	}
	return c.wasSharedInRevision3(v)
}

// wasSharedInRevision3 reports whether a variable, or a field of a wrapper, was one shared cell in
// revision 3.
func (c *Layout) wasSharedInRevision3(v trace.Var) bool {
	isPromoted := func(name string) bool { return c.promoted[name] }
	return len(c.promoted) > 0 && c.IsPerProcess[v.Name] && slices.ContainsFunc(v.Value.Parts(), isPromoted)
}

// wasSharedField reports whether a field of a wrapper was a single shared cell in an earlier revision, but is not now.
func (c *Layout) wasSharedField(field trace.Var) bool {
	return c.wasSharedInRevision3(field) || c.wasShared(field.Name)
}

// CellRevision returns the revision of the cells of the trace.
func (c *Layout) CellRevision() int {
	t := c.Original
	hasMoved := func(v trace.Var) bool {
		return c.needsLegacyCellAlias(v) || c.legacyProcesses.IsPerProcess[v.Name] && !c.IsPerProcess[v.Name]
	}
	switch {
	case c.guessRevision > 0:
		return c.guessRevision
	case len(c.reordered) > 0:
		return 6
	case t.IsCorrected:
		return 5
	case len(c.promoted) > 0:
		return 4
	case slices.ContainsFunc(t.States[0].Vars, hasMoved):
		return 3
	case !slices.Equal(c.legacyProcesses.Names, slices.DeleteFunc(slices.Clone(c.Names), c.IsSilentProcess)):
		return 3
	case t.IsRevised || c.indexes[StableProcessSet(t, "").keyVariable]:
		return 2
	}
	return 1
}

// EachFormerCell calls add with each cell of a variable that an earlier revision had and this one lacks. These are
// whole variables that are split now, and the parts of variables that are shared now. v is as the file has it.
func (c *Layout) EachFormerCell(v trace.Var, add func(process, variable string, v value.Value)) {
	if c.needsLegacyCellAlias(v) || c.wasShared(v.Name) {
		add(NoProcess, v.Name, v.Value)
	}
	for _, field := range c.Wrappers.Unpack([]trace.Var{v}) {
		if isField := field.Name != v.Name; isField && c.wasSharedField(field) {
			add(NoProcess, field.Name, field.Value)
		}
		if c.wasSplit(field.Name) {
			for i, process := range field.Value.Parts() {
				add(process, field.Name, field.Value.Items[i])
			}
		}
	}
}

// FormerOwners returns the processes to which earlier guesses gave a part of a variable.
func (c *Layout) FormerOwners(variable string) (names []string) {
	for _, former := range c.formerGuesses {
		if former.IsPerProcess[variable] {
			names = append(names, former.Names...)
		}
	}
	return names
}
