package kit

import (
	"slices"
	"strings"

	"interleave/engine"
)

// Budgets joins the names of the bounds that a run has reached for [engine.Ending.Spent], and leaves out the empty
// ones: "terms, writes and crashes".
func Budgets(names ...string) string {
	names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == "" })
	if last := len(names) - 1; last > 0 {
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
	return strings.Join(names, "")
}

// AllowsAny reports whether a guard allows the event of at least one of the nodes 0 to nodes-1. To learn
// whether only a bound blocks an event, call it with a state or a model that has a larger bound.
func AllowsAny[S any](guard func(*S, engine.At) engine.Reason, s *S, nodes int) bool {
	for i := range int8(nodes) {
		if guard(s, engine.At{i}).Well() {
			return true
		}
	}
	return false
}
