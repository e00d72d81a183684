package anchor

import (
	"slices"
	"strings"
)

// reachMark begins a line in a scenario's data file that names a use in a shared package. The line
// says that the scenario's own events and rules reach that use.
//
//	reach rule Pick supervisor.go
const reachMark = "reach "

// Reached lists the uses that a data file says are reached, each as Use.String gives it.
func Reached(text string) []string {
	var all []string
	for line := range strings.Lines(text) {
		if use, ok := strings.CutPrefix(strings.TrimRight(line, " \r\n"), reachMark); ok {
			all = append(all, use)
		}
	}
	return all
}

// Of parses the data files of a scenario. The scenario's own file comes first, followed by the files of shared
// packages. If the first file has "reach" lines, only those uses are kept from the other files. An anchor that is
// in several files is listed once for each file.
func Of(texts []string) ([]Anchor, error) {
	var all []Anchor
	var reached []string
	for i, text := range texts {
		some, err := Parse(text)
		if err != nil {
			return nil, err
		}
		if i == 0 {
			reached = Reached(text)
		} else if len(reached) > 0 {
			some = filterByReachedUses(some, reached)
		}
		all = append(all, some...)
	}
	return all, nil
}

// filterByReachedUses removes the uses that are not reached, and the anchors
// that have no use left.
func filterByReachedUses(all []Anchor, reached []string) []Anchor {
	for i := range all {
		all[i].Uses = slices.DeleteFunc(all[i].Uses, func(u Use) bool { return !slices.Contains(reached, u.String()) })
	}
	return slices.DeleteFunc(all, func(a Anchor) bool { return len(a.Uses) == 0 })
}
