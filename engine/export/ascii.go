package export

import (
	"fmt"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// escapeBeyondASCII returns the text with each non-ASCII character replaced by what escape writes. A saved page is
// pure ASCII, so that a shell which recodes it changes neither its words nor the hashes in its policy.
func escapeBeyondASCII(text string, escape func(b *strings.Builder, r rune)) string {
	var b strings.Builder
	b.Grow(len(text) + len(text)/32) // with room for the escapes
	from := 0
	for i, r := range text {
		if r >= utf8.RuneSelf {
			_, size := utf8.DecodeRuneInString(text[i:])
			b.WriteString(text[from:i])
			escape(&b, r)
			from = i + size
		}
	}
	b.WriteString(text[from:])
	return b.String()
}

func asciiHTML(markup string) string {
	return escapeBeyondASCII(markup, func(b *strings.Builder, r rune) { fmt.Fprintf(b, "&#%d;", r) })
}

// asciiScript escapes the non-ASCII characters of JavaScript or JSON.
func asciiScript(script string) string {
	return escapeBeyondASCII(script, func(b *strings.Builder, r rune) {
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(b, `\u%04x`, unit)
		}
	})
}
