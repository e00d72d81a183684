package recorded

import "slices"

// formerLanes returns the processes that named cells in revisions 1 and 2. They are those of
// [lanesOf], unless that has taken an index for a process.
func (c *cast) formerLanes(t *Trace, chosen string) lanes {
	l := lanesOf(t, chosen)
	switch {
	case chosen != "" || !c.indexes[l.pick]:
		return l
	case slices.ContainsFunc(t.States[0].Vars, func(v Var) bool { return v.Name == c.pick }):
		return lanesOf(t, c.pick)
	}
	return lanesOf(t, "none")
}

// hasAlias reports whether a variable of the file was one shared cell in an earlier revision, and
// is none now. That key was no misreading, so it keeps working.
func (c *cast) hasAlias(v Var) bool {
	return !c.former.of[v.Name] && (c.of[v.Name] || c.wrappers[v.Name] != nil || isFragment(v.Value)) || c.isPromoted(v)
}

// isPromoted reports whether a variable, or a field of a wrapper, was one shared cell in revision 3.
func (c *cast) isPromoted(v Var) bool {
	return len(c.promoted) > 0 && c.of[v.Name] && slices.ContainsFunc(v.Value.Parts(), func(name string) bool { return c.promoted[name] })
}

// revision returns the revision of the cells of a trace.
func (c *cast) revision(t *Trace) int {
	hasMoved := func(v Var) bool { return c.hasAlias(v) || c.former.of[v.Name] && !c.of[v.Name] }
	switch {
	case len(c.promoted) > 0:
		return 4
	case slices.ContainsFunc(t.States[0].Vars, hasMoved) || !slices.Equal(c.former.names, slices.DeleteFunc(slices.Clone(c.names), c.isSilent)):
		return 3
	case t.isRevised || c.indexes[lanesOf(t, "").pick]:
		return 2
	}
	return 1
}
