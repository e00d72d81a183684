package infer

import (
	"cmp"
	"slices"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// findReorderedVariables returns the variables in which two processes, in some state, have equal values that are
// written differently. An example is a record with its fields in another order. Outputs compare the texts of cells,
// so these variables are shown in canonical form. All other variables stay as the file has them.
func (lay *Topology) findReorderedVariables() map[string]bool {
	reordered := map[string]bool{}
	if j := lay.Trace.Journal; j != nil && !j.HasNestedValues() { // spares most logs a pass over their lines
		return reordered
	}
	current := map[string][]value.Value{}
	for state := range lay.Trace.States {
		vars := lay.Trace.States[state].Vars
		if lay.Trace.Journal != nil && state > 0 {
			vars = lay.Trace.VarsChangedByLine(state)
		}
		for _, v := range vars {
			if !lay.IsPerProcess[v.Name] || reordered[v.Name] {
				continue
			}
			if current[v.Name] == nil {
				current[v.Name] = make([]value.Value, min(len(lay.Names), trace.MaxGuessedProcesses))
			}
			for _, part := range lay.updateParts(current[v.Name], v.Value) {
				if hasOtherSpelling(current[v.Name], part) {
					reordered[v.Name] = true
				}
			}
		}
	}
	return reordered
}

// updateParts stores the parts of v by the position of their process, and returns those that are new.
func (lay *Topology) updateParts(parts []value.Value, v value.Value) (updated []value.Value) {
	for i, name := range v.Parts() {
		if at, ok := lay.Positions[name]; ok && at < len(parts) && !isSpelledAlike(parts[at], v.Items[i]) {
			parts[at] = v.Items[i]
			updated = append(updated, parts[at])
		}
	}
	return updated
}

func hasOtherSpelling(values []value.Value, v value.Value) bool {
	expanded := v.Expanded()
	return expanded.HasMembers() && slices.ContainsFunc(values, func(other value.Value) bool {
		return !isSpelledAlike(v, other) && expanded.Equal(other.Expanded())
	})
}

func isSpelledAlike(a, b value.Value) bool { return compareSpellings(a, b) == 0 }

// compareSpellings orders values as they are written, and natural numbers by their size.
func compareSpellings(a, b value.Value) int {
	if a.Kind == value.Number && b.Kind == value.Number && len(a.Text) != len(b.Text) {
		return len(a.Text) - len(b.Text)
	}
	if order := cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Text, b.Text), len(a.Items)-len(b.Items)); order != 0 {
		return order
	}
	if order := slices.CompareFunc(a.Keys, b.Keys, compareSpellings); order != 0 {
		return order
	}
	if len(a.Items) == 0 || &a.Items[0] == &b.Items[0] {
		return 0
	}
	return slices.CompareFunc(a.Items, b.Items, compareSpellings)
}

// Spell returns one process's part of a variable in the form that is shown. That is the canonical form if two
// processes ever write equal values of the variable differently.
func (lay *Topology) Spell(variable string, part value.Value) value.Value {
	if lay.reordered[variable] {
		return sortMembers(part.Expanded())
	}
	return part
}

// sortMembers returns a value with all its fields, keys and members of sets in ascending order.
func sortMembers(v value.Value) value.Value {
	members := make([]trace.MemberPair, len(v.Items))
	for i, item := range v.Items {
		members[i].After = sortMembers(item)
		if v.Kind == value.Set {
			members[i].Key = members[i].After
		} else if v.Kind != value.Sequence {
			members[i].Key = sortMembers(v.Keys[i])
		}
	}
	slices.SortStableFunc(members, func(a, b trace.MemberPair) int { return compareSpellings(a.Key, b.Key) })
	v.Keys = slices.Clone(v.Keys)
	v.Items = slices.Clone(v.Items)
	for i := range v.Keys {
		v.Keys[i] = members[i].Key
	}
	for i := range v.Items {
		v.Items[i] = members[i].After
	}
	return v
}
