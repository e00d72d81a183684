package ask

import (
	"regexp"
	"strings"

	"interleave/engine/quote"
)

// begins matches the start of a condition: a key, followed by an operator or by "differs".
var begins = regexp.MustCompile(`^(?:(?:and|&&)\s+)?([^\s,;=≠!<>"']+)(?:\s*(==|=|!=|≠|<>)\s*|\s+(differs)(?:[\s,;]|$))`)

// follows matches the start of the next condition after a value. It is stricter than begins, because a value may
// itself contain signs such as "=": a key before an operator must have a slash.
var follows = regexp.MustCompile(`^(?:(?:and|&&)\s+)?(?:[^\s,;=≠!<>"']*/[^\s,;=≠!<>"']+\s*(?:=|!=|≠|<>)|[^\s,;=≠!<>"']+\s+differs(?:[\s,;]|$))`)

const example = "Write a cell and its value, as in om1/bucket/b=present."

// Parse reads the conditions of a question: KEY=VALUE, KEY!=VALUE or KEY≠VALUE, and KEY
// differs. White space, a comma or "and" stands between two. A value may have several words.
// The error is a *Fault.
func Parse(text string) (Question, error) {
	if len(text) > maxLength {
		return nil, newFault(nil, "The question has %d characters. The limit is %d.", len(text), maxLength)
	}
	var q Question
	for rest := skipSeparators(text); rest != ""; rest = skipSeparators(rest) {
		found := begins.FindStringSubmatch(rest)
		if found == nil {
			word, _, _ := strings.Cut(rest, " ")
			return nil, newFault(nil, "%s has no value. %s", quote.Input(word), example)
		}
		rest = rest[len(found[0]):]
		c := Condition{Key: strings.Trim(found[1], "/"), Is: Is}
		switch {
		case found[3] != "":
			c.Is = Differs
		case found[2] == "!=" || found[2] == "≠" || found[2] == "<>":
			c.Is = IsNot
		}
		if c.Is != Differs {
			c.Value, rest = cutValue(rest)
			if c.Value == "" {
				return nil, newFault(nil, "%s has no value. %s", quote.Input(c.Key), example)
			}
		}
		q = append(q, c)
		if len(q) > maxConditions {
			return nil, newFault(nil, "The question has more than %d conditions. Leave some out.", maxConditions)
		}
	}
	if len(q) == 0 {
		return nil, newFault(nil, "The question is empty. %s", example)
	}
	return q, nil
}

func skipSeparators(text string) string { return strings.TrimLeft(text, " \t\r\n,;") }

// cutValue reads a value, up to the next condition or to its second quote.
func cutValue(text string) (value, rest string) {
	if text != "" && (text[0] == '"' || text[0] == '\'') {
		if inside, after, ok := strings.Cut(text[1:], text[:1]); ok && (after == "" || strings.ContainsAny(after[:1], " \t\r\n,;")) {
			return inside, after
		}
	}
	for i := range text {
		if (i == 0 || strings.ContainsAny(text[i-1:i], " \t\r\n,;")) && follows.MatchString(text[i:]) {
			return strings.TrimRight(text[:i], " \t\r\n,;"), text[i:]
		}
	}
	return strings.TrimRight(text, " \t\r\n,;"), ""
}
