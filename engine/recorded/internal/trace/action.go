package trace

import (
	"regexp"
	"slices"
	"strings"
)

// Action is the step that led to a state. The first state has none.
type Action struct {
	Name  string
	Args  []string
	Picks []string // the values that the action chose nondeterministically, such as "n = n2"
	Place Place
}

// ArgumentsAndPicks returns the values that the action was given or has chosen.
func (a Action) ArgumentsAndPicks() []string {
	all := slices.Clone(a.Args)
	for _, pick := range a.Picks {
		_, chosen, _ := strings.Cut(pick, " = ")
		all = append(all, chosen)
	}
	return all
}

// String returns the action as its file has it, such as "Vote(n1)".
func (a Action) String() string {
	if len(a.Args) == 0 {
		return a.Name
	}
	return a.Name + "(" + strings.Join(a.Args, ", ") + ")"
}

// Place locates an action in the specification, by module and lines.
type Place struct {
	Module      string
	First, Last int // 0: not said
}

// ParseActionCall parses an action with its arguments, such as "Vote(n1)". Arguments may have
// brackets and commas of their own.
func ParseActionCall(text string) Action {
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

// GenericAction matches what a checker calls a step if it knows no better.
var GenericAction = regexp.MustCompile(`(?i)^(?:\w+::)*(?:step|_?(?:mc_?)?next|action|unknown|transition \d+|)$`)

// OwnName returns the name of an action, or "" if that is a name such as Next.
func OwnName(a Action) string {
	if GenericAction.MatchString(a.Name) {
		return ""
	}
	return a.Name
}
