package recorded

import (
	"regexp"
	"strconv"
	"strings"
)

// locatedAction matches an action with its place, such as <Vote(n1) line 15, col 3 to line 18, col
// 31 of module Commit>.
var locatedAction = regexp.MustCompile(`^<(.*?) ?line (\d+), col \d+ to line (\d+), col \d+ of module ([\pL\pN_]+)>$`)

// parseHeadingAction parses the action in the heading of a state, with its angle brackets and its
// place if it has them.
func parseHeadingAction(text string) Action {
	m := locatedAction.FindStringSubmatch(text)
	if m == nil {
		name := strings.TrimSuffix(strings.TrimPrefix(text, "<"), ">")
		if name == "Initial predicate" {
			return Action{}
		}
		return parseActionCall(name)
	}
	a := parseActionCall(m[1])
	if a.Name == "" || a.Name == "Action" { // TLC does not know the name
		a.Name = "Next"
	}
	a.Place.Module = m[4]
	a.Place.First, _ = strconv.Atoi(m[2])
	a.Place.Last, _ = strconv.Atoi(m[3])
	return a
}

// parseActionCall parses an action with its arguments, such as "Vote(n1)". Arguments may have
// brackets and commas of their own.
func parseActionCall(text string) Action {
	name, rest, ok := strings.Cut(text, "(")
	if !ok || !strings.HasSuffix(rest, ")") {
		return Action{Name: text}
	}
	a := Action{Name: name}
	depth := 0
	from := 0
	quoted := false
	rest = strings.TrimSuffix(rest, ")")
	for i := 0; i <= len(rest); i++ {
		isTopLevel := depth == 0 && !quoted
		switch {
		case i == len(rest) || (rest[i] == ',' && isTopLevel):
			a.Args = append(a.Args, trimQuotes(strings.TrimSpace(rest[from:i])))
			from = i + 1
		case rest[i] == '"':
			quoted = !quoted
		case strings.IndexByte("([{<", rest[i]) >= 0:
			depth++
		case strings.IndexByte(")]}>", rest[i]) >= 0:
			depth--
		}
	}
	return a
}

func trimQuotes(text string) string {
	if len(text) > 1 && text[0] == '"' && text[len(text)-1] == '"' {
		return text[1 : len(text)-1]
	}
	return text
}

// mostCommonModule returns the module that defines the actions of most steps, or "".
func (t *Trace) mostCommonModule() string {
	count := map[string]int{}
	most := ""
	for _, s := range t.States {
		if m := s.Action.Place.Module; m != "" {
			count[m]++
			if count[m] > count[most] || most == "" {
				most = m
			}
		}
	}
	return most
}
