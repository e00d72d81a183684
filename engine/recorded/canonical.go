package recorded

import (
	"cmp"
	"slices"

	"interleave/engine/value"
)

// findReorderedVariables returns the variables in which two processes, in some state, have equal values that are
// written differently. An example is a record with its fields in another order. Outputs compare the texts of cells,
// so these variables are shown in canonical form. All other variables stay as the file has them.
func (c *processLayout) findReorderedVariables() map[string]bool {
	reordered := map[string]bool{}
	current := map[string][]value.Value{}
	for state := range c.trace.States {
		vars := c.trace.States[state].Vars
		if c.trace.journal != nil && state > 0 {
			vars = c.trace.varsChangedByLine(state)
		}
		for _, v := range vars {
			if !c.isPerProcess[v.Name] || reordered[v.Name] {
				continue
			}
			if current[v.Name] == nil {
				current[v.Name] = make([]value.Value, min(len(c.names), maxGuessedProcesses))
			}
			for _, part := range c.updateParts(current[v.Name], v.Value) {
				if hasOtherSpelling(current[v.Name], part) {
					reordered[v.Name] = true
				}
			}
		}
	}
	return reordered
}

// updateParts stores the parts of v by the position of their process, and returns those that are new.
func (c *processLayout) updateParts(parts []value.Value, v value.Value) (updated []value.Value) {
	for i, name := range v.Parts() {
		if at, ok := c.positions[name]; ok && at < len(parts) && !isSpelledAlike(parts[at], v.Items[i]) {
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

// spell returns one process's part of a variable in the form that is shown. That is the canonical form if the
// variable is in c.reordered.
func (c *processLayout) spell(variable string, part value.Value) value.Value {
	if c.reordered[variable] {
		return sortMembers(part.Expanded())
	}
	return part
}

// sortMembers returns a value with all its fields, keys and members of sets in ascending order.
func sortMembers(v value.Value) value.Value {
	members := make([]memberPair, len(v.Items))
	for i, item := range v.Items {
		members[i].after = sortMembers(item)
		if v.Kind == value.Set {
			members[i].key = members[i].after
		} else if v.Kind != value.Sequence {
			members[i].key = sortMembers(v.Keys[i])
		}
	}
	slices.SortStableFunc(members, func(a, b memberPair) int { return compareSpellings(a.key, b.key) })
	v.Keys = slices.Clone(v.Keys)
	v.Items = slices.Clone(v.Items)
	for i := range v.Keys {
		v.Keys[i] = members[i].key
	}
	for i := range v.Items {
		v.Items[i] = members[i].after
	}
	return v
}
