package stepview

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// following says which name is followed. The zero value follows none.
type following struct {
	name, found string
	stop        page.Link
}

func newFollowing(u *Run) following {
	if u.a.Look.Key == "" {
		return following{}
	}
	return following{u.a.Look.Key, followed(u), unfollowed(u)}
}

// namesIn returns the names that can be followed: each is a row or a position in several tables.
func namesIn(v engine.View) []string {
	tables := map[string][]string{}
	var order []string
	for c := range v.Cells() {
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

// followableNames returns those that can be followed where an address leads.
func followableNames(a address.Address) []string {
	m := a.Shown().Machine()
	return namesIn(m.View(m.Start(), nil)) // every state has the same rows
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
func mentioned(u *Run, r engine.Row) bool {
	return slices.ContainsFunc(r.Cells, u.follows)
}

// follows reports whether a cell is about the name that is followed.
func (u *Run) follows(c engine.Cell) bool { return u.a.Look.Key != "" && mentions(c, u.a.Look.Key) }

// followed says how many rows are about the name that is followed.
func followed(u *Run) string {
	n := 0
	for _, kind := range u.after.Kinds() {
		_, rows := u.after.Aligned(kind)
		for _, r := range rows {
			if mentioned(u, r) {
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
func unfollowed(u *Run) page.Link {
	look := u.a.Look
	look.Key = ""
	return u.link(u.a.Looking(look), "key.")
}
