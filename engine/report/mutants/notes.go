package mutants

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/quote"
)

// Notes holds a scenario's mutants.txt, which has these kinds of line:
//
//	setup WORDS            a setup in which mutants are searched
//	setup WORDS | ACTIONS  a setup only for the mutants of these actions; with "-" it is
//	                       for no mutants, and only shows that a property can fail
//	small STATES           also search each declared setup and each preset's setup that
//	                       has at most this many states
//	MUTATION | WHY         a mutation that nothing notices, and why
//	property NAME | WHY    a property that no mutation and no declared setup violates
//	claim ID | WHY         a claim that no mutation concerns
//
// A star in place of the action, or of what is changed, matches anything. Empty lines and lines that begin with #
// are ignored.
type Notes struct {
	Setups []Setup
	Small  int
	Why    []Why
}

// Setup is a setup in which mutants are searched. If Actions is not empty, only the mutants of those actions are
// searched there.
type Setup struct {
	engine.Setup
	Actions []string
}

// coversAction reports whether an action's mutants are searched in a setup.
func (s Setup) coversAction(action string) bool {
	if len(s.Actions) > 0 {
		return slices.Contains(s.Actions, action)
	}
	return slices.ContainsFunc(s.Machine().Events(), func(e engine.EventInfo) bool { return e.Action == action && e.Absent == "" })
}

// Why holds the recorded reason why something goes unnoticed.
type Why struct{ What, Because string }

// ReadNotes reads the notes of a scenario. The error names the line.
func ReadNotes(s *engine.Scenario) (Notes, error) {
	var n Notes
	line := 0
	for text := range strings.Lines(s.Mutants) {
		line++
		text = strings.TrimSpace(text)
		if text == "" || strings.HasPrefix(text, "#") {
			continue
		}
		if words, ok := strings.CutPrefix(text, "setup "); ok {
			words, actions, _ := strings.Cut(words, " | ")
			u, err := s.Setup(words)
			if err != nil {
				return n, fmt.Errorf("%s, mutants.txt:%d: %w", s.ID, line, err)
			}
			n.Setups = append(n.Setups, Setup{u, strings.Fields(actions)})
			continue
		}
		if words, ok := strings.CutPrefix(text, "small "); ok {
			small, err := strconv.Atoi(words)
			if err != nil {
				return n, fmt.Errorf("%s, mutants.txt:%d: small takes a number of states, not %s", s.ID, line, quote.Input(words))
			}
			n.Small = small
			continue
		}
		what, why, ok := strings.Cut(text, " | ")
		if !ok {
			return n, fmt.Errorf("%s, mutants.txt:%d: a line is \"setup WORDS\", \"small STATES\", or what goes unnoticed, \" | \" and why", s.ID, line)
		}
		n.Why = append(n.Why, Why{what, why})
	}
	return n, nil
}

// For returns the reason why something goes unnoticed, and false if the notes
// give none.
func (n Notes) For(what string) (because string, ok bool) {
	for _, w := range n.Why {
		if matchesWildcard(w.What, what) {
			return w.Because, true
		}
	}
	return "", false
}

// matchesWildcard reports whether a text matches a pattern in which a star
// stands for anything.
func matchesWildcard(pattern, text string) bool {
	parts := strings.Split(pattern, "*")
	if len(parts) == 1 {
		return pattern == text
	}
	rest, ok := strings.CutPrefix(text, parts[0])
	if !ok {
		return false
	}
	for _, part := range parts[1 : len(parts)-1] {
		_, after, found := strings.Cut(rest, part)
		if !found {
			return false
		}
		rest = after
	}
	return strings.HasSuffix(rest, parts[len(parts)-1])
}
