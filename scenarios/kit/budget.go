package kit

import (
	"slices"
	"strings"

	"interleave/engine"
)

// Budgets joins the names of spent budgets for [engine.Ending.Spent], and leaves out the empty
// ones: "terms, writes and crashes".
func Budgets(names ...string) string {
	names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == "" })
	if last := len(names) - 1; last > 0 {
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
	return strings.Join(names, "")
}

// AllowsAny reports whether a guard lets the event of one of the first nodes happen. Ask it of a
// state or a model with a larger budget, to learn whether that budget alone refuses the event.
func AllowsAny[S any](guard func(*S, engine.At) engine.Reason, s *S, nodes int) bool {
	for i := range int8(nodes) {
		if guard(s, engine.At{i}).Well() {
			return true
		}
	}
	return false
}
