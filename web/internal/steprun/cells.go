package steprun

import (
	"strings"

	"interleave/engine"
)

// CellAfter returns the cell with this full key as it is after the step shown, or false if there is
// none.
func (r *Run) CellAfter(key string) (engine.Cell, bool) { return r.afterCells.find(r.after, key) }

// CellBefore returns the cell with this full key as it was before the step shown, or false if there
// was none.
func (r *Run) CellBefore(key string) (engine.Cell, bool) { return r.beforeCells.find(r.before, key) }

// cellIndex finds the cells of one view in constant time. The view of an opened file may have a
// hundred thousand of them. The zero value is ready to use.
type cellIndex map[string]*engine.Cell

// find returns the cell of v with this full key, or false if there is none. The first call fills i
// from v, so all calls must pass the same view.
func (i *cellIndex) find(v engine.View, key string) (engine.Cell, bool) {
	if *i == nil {
		*i = cellIndex{}
		for c := range v.Cells() {
			if full := c.Full(); (*i)[full] == nil {
				(*i)[full] = c.Cell
			}
		}
	}
	if cell := (*i)[key]; cell != nil {
		return *cell, true
	}
	return engine.Cell{}, false
}

// SplitMembers splits the value of a list cell into its members. If c.Phrases is set, "a b / c"
// gives "a b" and "c". Otherwise it gives "a", "b", "/" and "c", where "/" separates groups.
func SplitMembers(c engine.Cell) []string {
	if c.Phrases {
		return strings.Split(c.Value, " / ")
	}
	return strings.Fields(c.Value)
}

// MemberLabels maps each member of the list cell c to the text that is shown for it. That text is the member of
// c.Says at the same position. If c.Says has a different number of members, each member is shown as it is.
func MemberLabels(c engine.Cell) map[string]string {
	words := SplitMembers(engine.Cell{Value: c.Says, Phrases: c.Phrases})
	members := SplitMembers(c)
	if len(words) != len(members) { // c.Says may have a phrase, such as "not applied", for each one-word member
		words = strings.Split(c.Says, " / ")
	}
	names := map[string]string{}
	for i, m := range members {
		names[m] = m
		if c.Says != "" && len(words) == len(members) {
			names[m] = words[i]
		}
	}
	return names
}
