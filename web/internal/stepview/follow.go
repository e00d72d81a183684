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

// followableNamesIn returns the names by which a reader can filter the page ("Follow one name"):
// the cell keys that occur in at least two tables of v.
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

// followableNames returns the names by which a reader can filter the page at the address a ("Follow
// one name").
func followableNames(a address.Address) []string {
	m := a.Shown().Machine()
	return followableNamesIn(m.View(m.Start(), nil)) // every state has the same rows
}

// cellMentions reports whether c's key, or a word of its value, matches name by [belongsToName]. A
// name of only digits is looked for in the key alone.
func cellMentions(c engine.Cell, name string) bool {
	if belongsToName(c.Key, name) {
		return true
	}
	words := strings.FieldsFunc(c.Value+" "+c.Says, func(r rune) bool {
		isDigit := '0' <= r && r <= '9'
		isLower := 'a' <= r && r <= 'z'
		isUpper := 'A' <= r && r <= 'Z'
		return r != '-' && !isDigit && !isLower && !isUpper
	})
	return slices.ContainsFunc(words, func(w string) bool { return belongsToName(w, name) && !isNumeric(name) })
}

// belongsToName reports whether part equals name, or is name plus a suffix that starts with no
// digit: b0c1 belongs to b0, but c11 not to c1. A name of only digits allows no suffix.
func belongsToName(part, name string) bool {
	rest, ok := strings.CutPrefix(part, name)
	if !ok {
		return false
	}
	if rest == "" {
		return true
	}
	startsWithDigit := '0' <= rest[0] && rest[0] <= '9'
	return !startsWithDigit && !isNumeric(name)
}

// isNumeric reports whether a name has only digits. Such a name is not looked for in values, where
// it would match unrelated numbers.
func isNumeric(name string) bool { return strings.Trim(name, "0123456789") == "" }

// isRowFollowed reports whether a cell of row mentions the name by which the reader filters the
// page. It is false if there is no such filter.
func isRowFollowed(r *Run, row engine.Row) bool {
	return slices.ContainsFunc(row.Cells, r.isCellFollowed)
}

// isCellFollowed reports whether c mentions the name by which the reader filters the page. It is
// false if there is no such filter.
func (r *Run) isCellFollowed(c engine.Cell) bool {
	return r.addr.Look.Key != "" && cellMentions(c, r.addr.Look.Key)
}

// followedCountText counts the rows that mention the name by which the reader filters the page. It
// returns a phrase such as "3 values have it" or "no value has this name".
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

// unfollowLink returns the link to the same page without the filter "Follow one name".
func unfollowLink(r *Run) page.Link {
	look := r.addr.Look
	look.Key = ""
	return r.link(r.addr.Looking(look), "key.")
}
