package address

import (
	"encoding/hex"
	"strconv"
	"strings"

	"interleave/engine/quote"
)

// MaxQuestion is the longest question of an address, in bytes.
const MaxQuestion = 400

// Asking returns the same state with a question that is asked from a step of the run on. An empty
// question removes it.
func (a Address) Asking(question string, from int) Address {
	a.Question = question
	a.AskFrom = from
	return a.withoutStaleParts()
}

// readQuestion reads q, as a link has it or as somebody has typed it.
func (a *Address) readQuestion(q string) error {
	text, ok := decodeFromLink(q)
	if !ok {
		text = strings.Join(strings.Fields(q), " ")
	}
	if len(text) > MaxQuestion {
		return malformedLinkError(a.Scenario, "The question in q has %d characters. The limit is %d.", len(text), MaxQuestion)
	}
	a.Question = text
	return nil
}

// readAskFrom reads f, the step from which on the question is asked. It ignores f if there is no
// question.
func (a *Address) readAskFrom(f string) error {
	if f == "" || a.Question == "" {
		return nil
	}
	step, err := strconv.Atoi(f)
	if err != nil || step < 0 || step > len(a.Schedule)+len(a.Unknown) {
		const format = "f is the step from which on the question is asked, from 0 to %d here, not %s."
		return malformedLinkError(a.Scenario, format, len(a.Schedule), quote.Input(f))
	}
	a.AskFrom = min(step, len(a.Schedule))
	return nil
}

// formatAskFrom returns the value of f, or "" for the start.
func (r relativeAddress) formatAskFrom() string {
	if r.Question == "" || r.AskFrom == 0 {
		return ""
	}
	return strconv.Itoa(r.AskFrom)
}

// signWords are the words that stand for signs in a link, between two hyphens. Other signs are
// hexadecimal, behind an x.
var signWords = map[string]string{" ": "and", "=": "is", "≠": "not", "-": ""}

// encodeForLink writes a text with letters, digits, dots and hyphens alone. For example,
// om1/bucket/b=present becomes om1.bucket.b-is-present.
func encodeForLink(question string) string {
	var b strings.Builder
	for _, r := range question {
		word, known := signWords[string(r)]
		switch {
		case isASCIILetterOrDigit(r):
			b.WriteRune(r)
		case r == '/':
			b.WriteByte('.')
		case known:
			b.WriteString("-" + word + "-")
		default:
			b.WriteString("-x" + hex.EncodeToString([]byte(string(r))) + "-")
		}
	}
	return b.String()
}

func isASCIILetterOrDigit(r rune) bool {
	return r >= '0' && r <= '9' || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z'
}

// decodeFromLink reverses encodeForLink. It returns false if encodeForLink cannot have produced q.
func decodeFromLink(q string) (question string, ok bool) {
	var b strings.Builder
	for i, part := range strings.Split(q, "-") {
		if i%2 == 0 {
			if strings.ContainsFunc(part, func(r rune) bool { return r != '.' && !isASCIILetterOrDigit(r) }) {
				return "", false
			}
			b.WriteString(strings.ReplaceAll(part, ".", "/"))
			continue
		}
		sign, ok := signFromLinkWord(part)
		if !ok {
			return "", false
		}
		b.WriteString(sign)
	}
	return b.String(), strings.Count(q, "-")%2 == 0 && encodeForLink(b.String()) == q
}

// signFromLinkWord returns the sign that a word stands for in a link, such as "=" for "is", or
// false if it stands for none.
func signFromLinkWord(word string) (string, bool) {
	for sign, w := range signWords {
		if w == word {
			return sign, true
		}
	}
	if code, coded := strings.CutPrefix(word, "x"); coded {
		sign, err := hex.DecodeString(code)
		return string(sign), err == nil
	}
	return "", false
}
