package read

import (
	"regexp"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
)

// locatedAction matches an action with its place, such as <Vote(n1) line 15, col 3 to line 18, col
// 31 of module Commit>.
var locatedAction = regexp.MustCompile(`^<(.*?) ?line (\d+), col \d+ to line (\d+), col \d+ of module ([\pL\pN_]+)>$`)

// parseHeadingAction parses the action in the heading of a state, with its angle brackets and its
// place if it has them.
func parseHeadingAction(text string) trace.Action {
	m := locatedAction.FindStringSubmatch(text)
	if m == nil {
		name := strings.TrimSuffix(strings.TrimPrefix(text, "<"), ">")
		if name == "Initial predicate" {
			return trace.Action{}
		}
		return trace.ParseActionCall(name)
	}
	a := trace.ParseActionCall(m[1])
	if a.Name == "" || a.Name == "Action" { // TLC does not know the name
		a.Name = "Next"
	}
	a.Place.Module = m[4]
	a.Place.First, _ = strconv.Atoi(m[2])
	a.Place.Last, _ = strconv.Atoi(m[3])
	return a
}

// mostCommonModule returns the module that defines the actions of most steps, or "".
func (r *ParsedTrace) mostCommonModule() string {
	count := map[string]int{}
	most := ""
	for _, s := range r.States {
		if m := s.Action.Place.Module; m != "" {
			count[m]++
			if count[m] > count[most] || most == "" {
				most = m
			}
		}
	}
	return most
}
