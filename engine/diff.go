package engine

import "interleave/engine/value"

// A Mark says how a step has changed a cell.
type Mark string

// The marks. Every value has a text mark, so colour is never the only sign.
const (
	Same    Mark = ""
	Added   Mark = "+"
	Changed Mark = "→"
	Removed Mark = "−"
)

// Change is one cell that two views show differently.
type Change struct {
	Key    string `json:"key" says:"of a cell, om1/answer/4"`
	Before string `json:"before" says:"value before; empty: there was none"`
	After  string `json:"after" says:"value after; empty: there is none any more"`
}

// Mark returns [Added] if the cell had no value before, else [Removed] if it has none now, and else
// [Changed]. A value for which [Bare] is true counts as none.
func (c Change) Mark() Mark {
	switch {
	case c.Before == "" || Bare(c.Before):
		return Added
	case c.After == "" || Bare(c.After):
		return Removed
	}
	return Changed
}

// Diff returns the cells that differ, in the order of the later view; cells that only the earlier
// one has come last.
func Diff(before, after View) []Change {
	old := map[string]*Cell{}
	for c := range before.Cells() {
		old[c.Full()] = c.Cell
	}
	var changes []Change
	for c := range after.Cells() {
		key := c.Full()
		if was := old[key]; was == nil {
			changes = append(changes, Change{Key: key, After: c.Value})
		} else if was.onlyLooksLike(*c.Cell) {
			changes = append(changes, Change{key, was.Data.String(), c.Data.String()})
		} else if was.Value != c.Value && !differOnlyInIntervals(was.Data, c.Data) {
			changes = append(changes, Change{key, was.Value, c.Value})
		}
		delete(old, key)
	}
	for c := range before.Cells() {
		if _, left := old[c.Full()]; left {
			changes = append(changes, Change{Key: c.Full(), Before: c.Value})
		}
	}
	return changes
}

// differOnlyInIntervals reports whether two values are the same, though one has 1..3 where the
// other has {1, 2, 3}.
func differOnlyInIntervals(a, b *value.Value) bool {
	return a != nil && b != nil && a.Expanded().Equal(b.Expanded()) && !a.Equal(*b)
}

// diffMembers is like [Diff], but returns one change for each changed member of a structured value.
func diffMembers(before, after View) []Change {
	old := map[string]Cell{}
	now := map[string]Cell{}
	for c := range before.Cells() {
		old[c.Full()] = *c.Cell
	}
	for c := range after.Cells() {
		now[c.Full()] = *c.Cell
	}
	var all []Change
	for _, c := range Diff(before, after) {
		was, is := old[c.Key].Data, now[c.Key].Data
		if was == nil || is == nil {
			all = append(all, c)
			continue
		}
		differences := value.Inside(*was, *is)
		format := newValueFormatter(differences)
		for _, d := range differences {
			all = append(all, Change{c.Key + d.Path, format(d.Old), format(d.Now)})
		}
	}
	return all
}

// newValueFormatter returns a function that prints the values of some differences. A string has no quotes, unless it
// could be taken for no value or for another of these values, or has odd spaces.
func newValueFormatter(differences []value.Difference) func(value.Value) string {
	isOtherValue := map[string]bool{"": true}
	for _, d := range differences {
		for _, v := range []value.Value{d.Old, d.Now} {
			if v.Kind != value.Text {
				isOtherValue[v.String()] = true
			}
		}
	}
	return func(v value.Value) string {
		needsQuotes := isOtherValue[v.Text] || Bare(v.Text) || v.HasOddSpaces()
		if v.Kind == value.Text && !needsQuotes {
			return v.Text
		}
		return v.String()
	}
}
