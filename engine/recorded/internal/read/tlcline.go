package read

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"interleave/engine/recorded/internal/trace"
)

var (
	// stateHeading has no "State" in front of the number with -tool, and no action with -dfid.
	stateHeading = regexp.MustCompile(`^(State |STATE )?(\d{1,9}):\s*(.*)$`)
	backHeading  = regexp.MustCompile(`^Back to state ?(\d{0,9})[:.]?\s*(.*)$`)
)

// heading is the line of TLC's output that begins a state or ends a run.
type heading struct {
	number int
	ends   trace.End // Looping: the run goes back to state number
	action []string  // several lines if a mail program has wrapped it

	lines      []int
	followsEnd bool // since the heading before, a verdict or a closing line has ended that run
}

// parseHeading parses a trimmed line. inEnvelope says that -tool has announced a state.
func parseHeading(line string, inEnvelope bool) (h heading, ok bool) {
	first := line[0]
	isDigit := '0' <= first && first <= '9'
	if first != 'S' && first != 'B' && !isDigit { // "State", "Back to state" or a number
		return h, false
	}
	rest := line
	named := false
	if m := stateHeading.FindStringSubmatch(line); m != nil {
		h.number, _ = strconv.Atoi(m[2])
		rest = m[3]
		named = m[1] != ""
		hasAction := strings.HasPrefix(rest, "<") && !strings.HasPrefix(rest, "<<") // "<<" begins a tuple
		ok = named || inEnvelope || hasAction || rest == "Stuttering"
	}
	isLoopHeading := func(number, action string) bool {
		hasNumber := number != "" || rest != line // after "Back to state", or before it
		return hasNumber && (action == "" || action[0] == '<')
	}
	if m := backHeading.FindStringSubmatch(rest); m != nil && isLoopHeading(m[1], m[2]) {
		if m[1] != "" {
			h.number, _ = strconv.Atoi(m[1])
		}
		h.ends = trace.Looping
		rest = m[2]
		ok = true
	}
	if rest == "Stuttering" || rest == "<Stuttering>" {
		h.ends = trace.Stuttering
	}
	h.action = []string{rest}
	return h, ok
}

// isCertainlyTLC reports whether only TLC would write the heading. "State 2: the lock is free" may
// be somebody's comment, unless values follow it.
func (h *heading) isCertainlyTLC() bool { return strings.HasPrefix(h.action[0], "<") }

// continueWith appends a line to the heading if the line can be the rest of a wrapped heading. It reports whether
// it did.
func (h *heading) continueWith(line string) bool {
	const maxLines = 30
	last := h.action[len(h.action)-1]
	open := h.isCertainlyTLC() && (!strings.HasSuffix(last, ">") || strings.HasSuffix(last, ">>"))
	switch {
	case last == "" && strings.HasPrefix(line, "<"):
		h.action[0] = line
	case open && len(h.action) < maxLines:
		h.action = append(h.action, line)
	default:
		return false
	}
	return true
}

// parseAction returns the action. A mail program wraps at a space, and a terminal anywhere.
func (h *heading) parseAction() trace.Action {
	text := strings.Join(h.action, " ")
	if glued := strings.Join(h.action, ""); !locatedAction.MatchString(text) && locatedAction.MatchString(glued) {
		text = glued
	}
	return parseHeadingAction(text)
}

// cutAssignment parses a trimmed line like "/\ name = value". A specification with a single
// variable has no conjunction sign, and marked is false.
func cutAssignment(line string) (name, text string, marked, ok bool) {
	for _, sign := range []string{`/\\`, `/\`, "∧"} {
		line, marked = strings.CutPrefix(line, sign)
		if marked {
			break
		}
	}
	name, text, ok = strings.Cut(strings.TrimLeft(line, " \t"), " =")
	isOtherOperator := text != "" && text[0] != ' ' // such as "==" or "=>"
	if !ok || name == "" || isOtherOperator {
		return "", "", false, false
	}
	isForeign := func(r rune) bool { return r != '_' && r != '!' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	if marked {
		isForeign = unicode.IsSpace // ALIAS allows any name
	}
	return name, strings.TrimLeft(text, " "), marked, !strings.ContainsFunc(name, isForeign)
}

// brackets follows the nesting of a value in TLA+ or Quint, piece by piece.
type brackets struct {
	depth    int
	inString bool
}

// skipToken reads the token at text[i], and returns the offset after it.
func (b *brackets) skipToken(text string, i int) int {
	switch c := text[i]; {
	case b.inString && c == '\\':
		return i + 2
	case c == '"':
		b.inString = !b.inString
	case b.inString:
		return i + 1 // a bracket in a string does not count
	case c == '(' || c == '[' || c == '{':
		b.depth++
	case c == ')' || c == ']' || c == '}':
		b.depth--
	case strings.HasPrefix(text[i:], "<<"):
		b.depth++
		return i + 2
	case strings.HasPrefix(text[i:], ">>"):
		b.depth--
		return i + 2
	}
	return i + 1
}

func (b *brackets) scanText(text string) {
	for i := 0; i < len(text); {
		i = b.skipToken(text, i)
	}
}

func (b *brackets) isOpen() bool { return b.depth > 0 || b.inString }

// bracketedLength returns the length of the value in brackets with which text begins, or -1 if
// text ends before it.
func bracketedLength(text string) int {
	var b brackets
	for i := 0; i < len(text); {
		i = b.skipToken(text, i)
		if !b.isOpen() {
			return i
		}
	}
	return -1
}
