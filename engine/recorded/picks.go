package recorded

import (
	"slices"
	"strings"
	"unicode"

	"interleave/engine/value"
)

// maxPick is the length from which a value that an action has chosen is shortened.
const maxPick = 80

// describeWithPicks returns the action followed by the values that it has chosen, the short ones
// first.
func (a Action) describeWithPicks() string {
	var short, long []string
	for _, pick := range a.Picks {
		if name, chosen, _ := strings.Cut(pick, " = "); len(chosen) > maxPick {
			long = append(long, name+" = "+abbreviateByTags(parseOrOpaque(chosen)))
		} else {
			short = append(short, pick)
		}
	}
	if len(a.Picks) == 0 {
		return a.String()
	}
	return a.String() + " with " + strings.Join(append(short, long...), ", ")
}

// abbreviateByTags returns what tells a long value from others of its type: its first variants, if
// it has any.
func abbreviateByTags(v value.Value) string {
	const maxTags = 3
	var tags []string
	var visit func(value.Value)
	visit = func(v value.Value) {
		if v.Kind == value.Record && len(v.Keys) == 1 && strings.IndexFunc(v.Keys[0].Text, unicode.IsUpper) == 0 {
			if tag := v.Keys[0].Text; tag != "Some" && !slices.Contains(tags, tag) {
				tags = append(tags, tag)
			}
		}
		for _, item := range v.Items {
			if len(tags) < maxTags {
				visit(item)
			}
		}
	}
	visit(v)
	if len(tags) == 0 {
		return summarizeValue(v, maxPick/2)
	}
	return strings.Join(tags, " ") + " …"
}
