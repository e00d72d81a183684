package infer

import (
	"slices"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// legacyProcessSet returns the processes that the keys of cells had in revisions 1 and 2. They are the result of
// [StableProcessSet], unless that mistakes slot or round numbers for processes.
func (lay *Topology) legacyProcessSet(t *trace.Trace, chosen string) ProcessSet {
	l := StableProcessSet(t, chosen)
	switch {
	case chosen != "" || !lay.indexes[l.keyVariable]:
		return l
	case slices.ContainsFunc(t.States[0].Vars, func(v trace.Var) bool { return v.Name == lay.keyVariable }):
		return StableProcessSet(t, lay.keyVariable)
	}
	return StableProcessSet(t, "none")
}

// needsLegacyCellAlias reports whether a variable was a single shared cell in an earlier revision, but is not now.
// The old cell was a correct reading of the file, so its key keeps working as an alias.
func (lay *Topology) needsLegacyCellAlias(v trace.Var) bool {
	wasOneCell := !lay.legacyProcesses.IsPerProcess[v.Name]
	isSplit := lay.IsPerProcess[v.Name] || lay.Wrappers[v.Name] != nil
	if wasOneCell && (isSplit || trace.IsSVGFragment(v.Value)) {
		return true
	}
	return lay.wasSharedInRevision3(v)
}

// wasSharedInRevision3 reports whether a variable, or a field of a wrapper, was one shared cell in
// revision 3.
func (lay *Topology) wasSharedInRevision3(v trace.Var) bool {
	isPromoted := func(name string) bool { return lay.promoted[name] }
	return len(lay.promoted) > 0 && lay.IsPerProcess[v.Name] && slices.ContainsFunc(v.Value.Parts(), isPromoted)
}

// wasSharedField reports whether a field of a wrapper was a single shared cell in an earlier revision, but is not now.
func (lay *Topology) wasSharedField(field trace.Var) bool {
	return lay.wasSharedInRevision3(field) || lay.wasShared(field.Name)
}

// CellRevision returns the revision of the cells of the trace.
func (lay *Topology) CellRevision() int {
	t := lay.Original
	hasMoved := func(v trace.Var) bool {
		return lay.needsLegacyCellAlias(v) || lay.legacyProcesses.IsPerProcess[v.Name] && !lay.IsPerProcess[v.Name]
	}
	switch {
	case lay.guessRevision > 0:
		return lay.guessRevision
	case len(lay.reordered) > 0:
		return 6
	case t.IsCorrected:
		return 5
	case len(lay.promoted) > 0:
		return 4
	case slices.ContainsFunc(t.States[0].Vars, hasMoved):
		return 3
	case !slices.Equal(lay.legacyProcesses.Names, slices.DeleteFunc(slices.Clone(lay.Names), lay.IsSilentProcess)):
		return 3
	case t.IsRevised || lay.indexes[StableProcessSet(t, "").keyVariable]:
		return 2
	}
	return 1
}

// EachFormerCell calls add with each cell of a variable that an earlier revision had and this one lacks. These are
// whole variables that are split now, and the parts of variables that are shared now. v is as the file has it.
func (lay *Topology) EachFormerCell(v trace.Var, add func(process, variable string, v value.Value)) {
	if lay.needsLegacyCellAlias(v) || lay.wasShared(v.Name) {
		add(NoProcess, v.Name, v.Value)
	}
	for _, field := range lay.Wrappers.Unpack([]trace.Var{v}) {
		if isField := field.Name != v.Name; isField && lay.wasSharedField(field) {
			add(NoProcess, field.Name, field.Value)
		}
		if lay.wasSplit(field.Name) {
			for i, process := range field.Value.Parts() {
				add(process, field.Name, field.Value.Items[i])
			}
		}
	}
}

// FormerOwners returns the processes to which earlier guesses gave a part of a variable.
func (lay *Topology) FormerOwners(variable string) (names []string) {
	for _, former := range lay.formerGuesses {
		if former.IsPerProcess[variable] {
			names = append(names, former.Names...)
		}
	}
	return names
}
