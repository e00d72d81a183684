package anchor

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// token is one word, number, literal or punctuation character of a Java source.
// Comments and white space are not tokens.
type token struct {
	text string // as it stands in the source
	kind tokenKind
	line int // on which it begins, from 1
}

type tokenKind byte

const (
	sign   tokenKind = iota // one character, so an operator such as == is two tokens
	word                    // an identifier, a keyword or a number
	quoted                  // a string or a text block
	letter                  // a character: '{'
)

// is reports whether the token is this word or sign. A literal never matches.
func (t token) is(text string) bool { return t.kind <= word && t.text == text }

// isIdentifier reports whether the token can be the name of something.
func (t token) isIdentifier() bool {
	r, _ := utf8.DecodeRuneInString(t.text)
	return t.kind == word && !unicode.IsDigit(r)
}

// tokenize splits a Java source into tokens. It never fails: an unclosed
// comment or literal ends with the source. It does not decode Unicode escapes
// outside of literals.
func tokenize(source string) []token {
	all := make([]token, 0, len(source)/6)
	line := 1
	for i := 0; i < len(source); {
		n := leadingBlankLength(source[i:])
		if n == 0 {
			t := firstToken(source[i:])
			t.line = line
			all = append(all, t)
			n = len(t.text)
		}
		line += strings.Count(source[i:i+n], "\n")
		i += n
	}
	return all
}

// leadingBlankLength returns the length of the comment or the white space that
// s begins with.
func leadingBlankLength(s string) int {
	switch {
	case strings.HasPrefix(s, "//"):
		if end := strings.IndexByte(s, '\n'); end >= 0 {
			return end
		}
		return len(s)
	case strings.HasPrefix(s, "/*"):
		return offsetAfterDelimiter(s, 2, "*/")
	}
	return len(s) - len(strings.TrimLeft(s, " \t\r\n\f\uFEFF"))
}

// offsetAfterDelimiter returns the length of s through the first end at or
// after from, or all of s if there is none.
func offsetAfterDelimiter(s string, from int, end string) int {
	if i := strings.Index(s[from:], end); i >= 0 {
		return from + i + len(end)
	}
	return len(s)
}

// firstToken returns the token that s begins with.
func firstToken(s string) token {
	switch {
	case strings.HasPrefix(s, `"""`):
		return token{text: s[:literalLength(s, 3, `"""`)], kind: quoted}
	case s[0] == '"':
		return token{text: s[:literalLength(s, 1, `"`)], kind: quoted}
	case s[0] == '\'':
		return token{text: s[:literalLength(s, 1, `'`)], kind: letter}
	}
	n := 0
	for n < len(s) {
		r, size := utf8.DecodeRuneInString(s[n:])
		if r != '_' && r != '$' && !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			break
		}
		n += size
	}
	if n > 0 {
		return token{text: s[:n], kind: word}
	}
	_, size := utf8.DecodeRuneInString(s)
	return token{text: s[:size], kind: sign}
}

// literalLength returns the length of the literal that s begins with. An
// escaped character does not end it. A line break ends any literal but a text
// block.
func literalLength(s string, from int, end string) int {
	for i := from; i < len(s); i++ {
		switch {
		case s[i] == '\\':
			i++
		case strings.HasPrefix(s[i:], end):
			return i + len(end)
		case s[i] == '\n' && len(end) == 1:
			return i
		}
	}
	return len(s)
}

// skipBrackets returns the index after the bracket that closes the one at open.
func skipBrackets(all []token, open int) int {
	depth := 0
	for i := open; i < len(all); i++ {
		switch {
		case all[i].is("("), all[i].is("{"), all[i].is("["):
			depth++
		case all[i].is(")"), all[i].is("}"), all[i].is("]"):
			depth--
			if depth == 0 {
				return i + 1
			}
		}
	}
	return len(all)
}
