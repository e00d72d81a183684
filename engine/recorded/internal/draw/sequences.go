package draw

import (
	"regexp"
	"slices"
	"strconv"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene/nested"
	"interleave/engine/value"
)

// entriesByPosition returns the members of a sequence or of numbered slots, by position. A placeholder such as Nil
// counts as an empty sequence. For any other value it returns false.
func entriesByPosition(v value.Value) (map[int]value.Value, bool) {
	if !v.HasMembers() || v.Kind == value.Set || v.Notation == value.Tuple {
		return nil, isVacant(v)
	}
	entries := make(map[int]value.Value, len(v.Items))
	for i, item := range v.Items {
		position, err := strconv.Atoi(v.PartName(i))
		if err != nil {
			return nil, false
		}
		entries[position] = item
	}
	return entries, true
}

var vacantName = regexp.MustCompile(`(?i)^(?:nil|null|none)$`)

// isVacant reports whether a slot has no value, or a placeholder such as Nil.
func isVacant(v value.Value) bool {
	return v.Kind == value.None || !v.HasMembers() && vacantName.MatchString(v.Text)
}

// A sequenceGrid holds one variable, such as a log, for all processes: g[p][i] is the entry of
// process p at the i-th position.
type sequenceGrid [][]value.Value

func (g sequenceGrid) entriesAt(i int) (entries []value.Value) {
	for _, row := range g {
		if !isVacant(row[i]) {
			entries = append(entries, row[i])
		}
	}
	return entries
}

// relations returns how the rows compare at each position.
func (g sequenceGrid) relations() []nested.Relation {
	all := make([]nested.Relation, len(g[0]))
	for i := range all {
		switch entries := g.entriesAt(i); {
		case !areAllEqual(entries):
			all[i] = nested.Differs
		case len(entries) > 0 && len(entries) < len(g):
			all[i] = nested.Shorter
		}
	}
	return all
}

// isShorter reports whether a row is a prefix of a longer one.
func (g sequenceGrid) isShorter(row []value.Value) bool {
	row = trimVacant(row)
	return slices.ContainsFunc(g, func(other []value.Value) bool {
		return len(trimVacant(other)) > len(row) && trace.HasPrefix(other, row)
	})
}

// longest returns the longest row, up to its last entry.
func (g sequenceGrid) longest() []value.Value {
	return trimVacant(slices.MaxFunc(g, func(a, b []value.Value) int { return len(trimVacant(a)) - len(trimVacant(b)) }))
}

// relation returns how the rows compare as a whole.
func (g sequenceGrid) relation() nested.Relation {
	longest := g.longest()
	relation := nested.Same
	for _, row := range g {
		row = trimVacant(row)
		if !trace.HasPrefix(longest, row) {
			return nested.Differs
		}
		if len(row) < len(longest) {
			relation = nested.Shorter
		}
	}
	return relation
}

// looksShifted reports whether the first entry of a row first occurs at a later position in another row.
func (g sequenceGrid) looksShifted(row []value.Value) bool {
	first := row[0]
	if isVacant(first) {
		return false
	}
	for _, other := range g {
		if at := slices.IndexFunc(other, first.Equal); at > 0 { // at 0, the two rows begin alike
			return true
		}
	}
	return false
}

func trimVacant(row []value.Value) []value.Value {
	for len(row) > 0 && isVacant(row[len(row)-1]) {
		row = row[:len(row)-1]
	}
	return row
}

func areAllEqual(values []value.Value) bool {
	return !slices.ContainsFunc(values, func(v value.Value) bool { return !v.Equal(values[0]) })
}
