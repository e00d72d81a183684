package sentences

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Capitalize returns text with its first letter in upper case. A first word with a digit, such
// as om1, is a name and keeps its spelling.
func Capitalize(text string) string {
	if word, _, _ := strings.Cut(text, " "); strings.ContainsFunc(word, unicode.IsDigit) {
		return text
	}
	return mapFirstRune(text, unicode.ToUpper)
}

// Uncapitalize returns text with its first letter in lower case, for use inside a sentence. An
// abbreviation such as BCSID keeps its spelling.
func Uncapitalize(text string) string {
	_, size := utf8.DecodeRuneInString(text)
	if second, _ := utf8.DecodeRuneInString(text[size:]); unicode.IsUpper(second) {
		return text
	}
	return mapFirstRune(text, unicode.ToLower)
}

func mapFirstRune(text string, mapping func(rune) rune) string {
	first, size := utf8.DecodeRuneInString(text)
	if first == utf8.RuneError {
		return text
	}
	return string(mapping(first)) + text[size:]
}

// Sentence capitalizes a clause, such as the text of an error, and ends it with one full stop.
func Sentence(clause string) string { return Capitalize(strings.TrimSuffix(clause, ".")) + "." }

// Count returns n with the singular or the plural: "1 step", "2,000 steps".
func Count(n int, singular, plural string) string {
	if n == 1 {
		return "1 " + singular
	}
	return Number(n) + " " + plural
}

// Number formats a count with a comma between groups of three digits.
func Number(n int) string {
	digits := strconv.Itoa(n)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}
