package stepview

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// names are those that can be followed: each is a row or a position in several tables.
func (u *Run) names() []string {
	tables := map[string][]string{}
	var order []string
	for c := range u.after.Cells() {
		if slices.Contains(tables[c.Key], c.Table.Key) {
			continue
		}
		if tables[c.Key] == nil {
			order = append(order, c.Key)
		}
		tables[c.Key] = append(tables[c.Key], c.Table.Key)
	}
	return slices.DeleteFunc(order, func(name string) bool { return len(tables[name]) < 2 })
}

// followableNames are those that can be followed where an address leads.
func followableNames(a address.Address) []string {
	m := a.Shown().Machine()
	u := &Run{a: a, m: m, after: m.View(m.Start(), nil)} // every state has the same rows
	return u.names()
}

// mentions reports whether a cell is about a name, by the last part of its key or in its
// value.
func mentions(c engine.Cell, name string) bool {
	if isOf(c.Key, name) {
		return true
	}
	words := strings.FieldsFunc(c.Value+" "+c.Says, func(r rune) bool {
		return r != '-' && (r < '0' || r > '9') && (r < 'a' || r > 'z') && (r < 'A' || r > 'Z')
	})
	return slices.ContainsFunc(words, func(w string) bool { return isOf(w, name) && !number(name) })
}

// isOf reports whether something is what a name means, or a part of it: b0c1 is of b0, and
// c11 is not of c1.
func isOf(part, name string) bool {
	rest, ok := strings.CutPrefix(part, name)
	return ok && (rest == "" || rest[0] < '0' || rest[0] > '9') && (rest == "" || !number(name))
}

// number reports whether a name is a number: as a value that means something else.
func number(name string) bool { return strings.Trim(name, "0123456789") == "" }

// mentioned reports whether a row is about the name that is followed.
func (u *Run) mentioned(r engine.Row) bool {
	return slices.ContainsFunc(r.Cells, u.follows)
}

// follows reports whether a cell is about the name that is followed.
func (u *Run) follows(c engine.Cell) bool { return u.a.Look.Key != "" && mentions(c, u.a.Look.Key) }

// followed says how many rows are about the name that is followed.
func (u *Run) followed() string {
	n := 0
	for _, kind := range u.after.Kinds() {
		_, rows := u.after.Aligned(kind)
		for _, r := range rows {
			if u.mentioned(r) {
				n++
			}
		}
	}
	if n == 0 {
		return "no value has this name"
	}
	return sentences.Count(n, "value has it", "values have it")
}

// unfollowed leads to the page that follows no name.
func (u *Run) unfollowed() page.Link {
	look := u.a.Look
	look.Key = ""
	return u.link(u.a.Looking(look), "key.")
}

// nextBreak is the next step that breaks a rule; 0: none does.
func (u *Run) nextBreak() int {
	for _, n := range u.outline().breaking {
		if n > u.a.Step {
			return n
		}
	}
	return 0
}

// changedKeys are those of the cells that the step has changed.
func (u *Run) changedKeys() string {
	var keys []string
	for _, c := range u.trace.Changes(u.a.Step) {
		keys = append(keys, c.Key)
	}
	return strings.Join(keys, " ")
}
