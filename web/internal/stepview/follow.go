package stepview

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// A followedName is a name, such as that of a key, by which the reader filters the stage and the
// tables. The zero value means no filter.
type followedName struct {
	name, countText string
	stop            page.Link
}

func newFollowedName(r *Run) followedName {
	if r.addr.Look.Key == "" {
		return followedName{}
	}
	return followedName{r.addr.Look.Key, followedCountText(r), unfollowLink(r)}
}

// followableNamesIn returns the names that can be followed: the cell keys that occur in at least
// two tables.
func followableNamesIn(v engine.View) []string {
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

// followableNames returns the names that can be followed at an address.
func followableNames(a address.Address) []string {
	m := a.Shown().Machine()
	return followableNamesIn(m.View(m.Start(), nil)) // every state has the same rows
}

// cellMentions reports whether a cell is about a name, by the last part of its key or in its value.
func cellMentions(c engine.Cell, name string) bool {
	if belongsToName(c.Key, name) {
		return true
	}
	words := strings.FieldsFunc(c.Value+" "+c.Says, func(r rune) bool {
		return r != '-' && (r < '0' || r > '9') && (r < 'a' || r > 'z') && (r < 'A' || r > 'Z')
	})
	return slices.ContainsFunc(words, func(w string) bool { return belongsToName(w, name) && !isNumeric(name) })
}

// belongsToName reports whether part is the name, or the name with a suffix: b0c1 belongs to b0,
// but c11 does not belong to c1.
func belongsToName(part, name string) bool {
	rest, ok := strings.CutPrefix(part, name)
	return ok && (rest == "" || rest[0] < '0' || rest[0] > '9') && (rest == "" || !isNumeric(name))
}

// isNumeric reports whether a name has only digits. Such a name is not looked for in values, where
// it would match unrelated numbers.
func isNumeric(name string) bool { return strings.Trim(name, "0123456789") == "" }

// isRowFollowed reports whether a row is about the name that is followed.
func isRowFollowed(r *Run, row engine.Row) bool {
	return slices.ContainsFunc(row.Cells, r.isCellFollowed)
}

// isCellFollowed reports whether a cell is about the name that is followed.
func (r *Run) isCellFollowed(c engine.Cell) bool {
	return r.addr.Look.Key != "" && cellMentions(c, r.addr.Look.Key)
}

// followedCountText returns a phrase that counts the rows about the followed name.
func followedCountText(r *Run) string {
	n := 0
	for _, kind := range r.after.Kinds() {
		_, rows := r.after.Aligned(kind)
		for _, row := range rows {
			if isRowFollowed(r, row) {
				n++
			}
		}
	}
	if n == 0 {
		return "no value has this name"
	}
	return sentences.Count(n, "value has it", "values have it")
}

// unfollowLink returns the link to the same page without a followed name.
func unfollowLink(r *Run) page.Link {
	look := r.addr.Look
	look.Key = ""
	return r.link(r.addr.Looking(look), "key.")
}
