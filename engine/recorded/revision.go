package recorded

import "slices"

// formerProcessSet returns the processes that named cells in revisions 1 and 2. They are those of
// [stableProcessSet], unless that has taken an index for a process.
func (c *cast) formerProcessSet(t *Trace, chosen string) processSet {
	l := stableProcessSet(t, chosen)
	switch {
	case chosen != "" || !c.indexes[l.pick]:
		return l
	case slices.ContainsFunc(t.States[0].Vars, func(v Var) bool { return v.Name == c.pick }):
		return stableProcessSet(t, c.pick)
	}
	return stableProcessSet(t, "none")
}

// hasAlias reports whether a variable of the file was one shared cell in an earlier revision, and
// is none now. That key was no misreading, so it keeps working.
func (c *cast) hasAlias(v Var) bool {
	return !c.former.of[v.Name] && (c.of[v.Name] || c.wrappers[v.Name] != nil || isSVGFragment(v.Value)) || c.wasSharedInRevision3(v)
}

// wasSharedInRevision3 reports whether a variable, or a field of a wrapper, was one shared cell in
// revision 3.
func (c *cast) wasSharedInRevision3(v Var) bool {
	return len(c.promoted) > 0 && c.of[v.Name] && slices.ContainsFunc(v.Value.Parts(), func(name string) bool { return c.promoted[name] })
}

// cellRevision returns the revision of the cells of a trace.
func (c *cast) cellRevision(t *Trace) int {
	hasMoved := func(v Var) bool { return c.hasAlias(v) || c.former.of[v.Name] && !c.of[v.Name] }
	switch {
	case len(c.promoted) > 0:
		return 4
	case slices.ContainsFunc(t.States[0].Vars, hasMoved) || !slices.Equal(c.former.names, slices.DeleteFunc(slices.Clone(c.names), c.isSilentProcess)):
		return 3
	case t.isRevised || c.indexes[stableProcessSet(t, "").pick]:
		return 2
	}
	return 1
}
