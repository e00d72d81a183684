package sentences

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Escape returns text as one line that a terminal or a markup language shows literally. Line
// breaks and tabs become \n, \r and \t, and other control characters become \u001b and the like.
// Bytes that are not UTF-8 become U+FFFD. Escaping twice changes nothing more.
func Escape(text string) string { return escapeControls(text, "") }

// EscapeDocument is like [Escape], but keeps newlines and tabs. A JSON document keeps its meaning.
func EscapeDocument(text string) string { return escapeControls(text, "\n\t") }

// escapeControls replaces the control characters of text by escapes such as \u001b, except for
// those in kept.
func escapeControls(text, kept string) string {
	needsEscape := func(r rune) bool { return isControl(r) && !strings.ContainsRune(kept, r) }
	if utf8.ValidString(text) && !strings.ContainsFunc(text, needsEscape) {
		return text
	}
	var b strings.Builder
	for _, r := range text {
		switch {
		case !needsEscape(r):
			b.WriteRune(r)
		case r == '\n':
			b.WriteString(`\n`)
		case r == '\r':
			b.WriteString(`\r`)
		case r == '\t':
			b.WriteString(`\t`)
		default:
			fmt.Fprintf(&b, `\u%04x`, r)
		}
	}
	return b.String()
}

// isControl reports whether r controls a terminal, breaks a line, reorders the text after it, or
// is forbidden in XML.
func isControl(r rune) bool {
	if r < utf8.RuneSelf {
		return r < ' ' || r == 0x7f
	}
	return r == 0xfffe || r == 0xffff || unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control)
}
