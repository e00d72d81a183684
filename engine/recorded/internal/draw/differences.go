package draw

import (
	"fmt"
	"maps"
	"slices"

	"interleave/engine/scene/nested"
	"interleave/engine/value"
)

// firstDifferences maps the index of a position to the fields that differ there for the first time. An empty name
// stands for the whole entry.
type firstDifferences map[int][]string

func (d firstDifferences) indexes() []int { return slices.Sorted(maps.Keys(d)) }

// findFirstDifferences returns where each field of the entries first differs. Fields are tracked separately, so
// that an early difference in a bookkeeping field does not hide a later conflict. A field that first differs only
// from a blank slot is listed again where two written entries differ.
func (p *columnPlan) findFirstDifferences(grid sequenceGrid, relations []nested.Relation) firstDifferences {
	found := firstDifferences{}
	hasDiffered := map[string]bool{}
	hasConflicted := map[string]bool{}
	for i, relation := range relations {
		if relation != nested.Differs {
			continue
		}
		entries := grid.entriesAt(i)
		fields := listDifferingFields(entries)
		conflicts := fields
		if slices.ContainsFunc(entries, p.blank.Equal) {
			conflicts = listDifferingFields(slices.DeleteFunc(entries, p.blank.Equal))
		}
		for _, name := range slices.Concat(conflicts, fields) {
			isConflict := slices.Contains(conflicts, name)
			if !hasDiffered[name] || isConflict && !hasConflicted[name] {
				found[i] = append(found[i], name)
				hasDiffered[name] = true
				hasConflicted[name] = isConflict
			}
		}
	}
	return found
}

// listDifferingFields returns the fields in which records or tuples differ. For other unequal
// entries, it returns the empty name.
func listDifferingFields(entries []value.Value) (names []string) {
	if areAllEqual(entries) {
		return nil
	}
	size := len(entries[0].Items)
	hasOtherShape := func(v value.Value) bool { return v.Kind != value.Sequence || len(v.Items) != size }
	if size > 1 && size <= maxValueFields && !slices.ContainsFunc(entries, hasOtherShape) {
		for i, member := range entries[0].Items {
			if slices.ContainsFunc(entries, func(v value.Value) bool { return !v.Items[i].Equal(member) }) {
				names = append(names, fmt.Sprint("field ", i+1))
			}
		}
		return names
	}
	differs := differingFields(entries)
	maps.DeleteFunc(differs, func(_ string, isDifferent bool) bool { return !isDifferent })
	if differs[""] || len(differs) == 0 {
		return []string{""}
	}
	return slices.Sorted(maps.Keys(differs))
}
