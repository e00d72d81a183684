package logs

import (
	"html"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// colour matches a terminal's colour codes, including the forms in which less and cat -v show them.
var colour = regexp.MustCompile(`(?:\x1b|\^\[|␛)\[[0-9;?]*[A-Za-z]`)

// typed maps the Windows-1252 bytes that word processors substitute for quotes, spaces and dashes to
// plain characters.
var typed = map[byte]rune{
	0x82: '\'', 0x84: '"', 0x91: '\'', 0x92: '\'', 0xb4: '\'', 0x93: '"', 0x94: '"', 0xa0: ' ', 0x85: '…',
	0x96: '-', 0x97: '-',
}

// cleanLine returns a line as the logger has written it: without colours, and with the quotes and
// spaces that other programs have replaced. Nothing in it can control a terminal.
func cleanLine(line string) string {
	if needsNoCleaning(line) {
		return line
	}
	line = colour.ReplaceAllString(html.UnescapeString(line), "")
	var b strings.Builder
	for i := 0; i < len(line); {
		r, size := utf8.DecodeRuneInString(line[i:])
		if r == utf8.RuneError && size == 1 && typed[line[i]] != 0 {
			r = typed[line[i]]
		}
		i += size
		if r == '\ufeff' || r == '\u200b' || r == '\u00ad' {
			continue // they have no width
		}
		switch {
		case strings.ContainsRune("‘’‚‛′´‹›", r):
			b.WriteByte('\'')
		case strings.ContainsRune("“”„‟″«»", r):
			b.WriteByte('"')
		case r == '\t' || unicode.IsSpace(r):
			b.WriteByte(' ')
		case unicode.IsPrint(r), unicode.Is(unicode.Join_Control, r): // as inside an emoji
			b.WriteRune(r)
		default:
			b.WriteRune(utf8.RuneError)
		}
	}
	return b.String()
}

// needsNoCleaning reports whether a line has only printable ASCII, and no & or ^, which could begin an
// HTML entity or a colour code.
func needsNoCleaning(line string) bool {
	for i := range len(line) {
		if c := line[i]; c < ' ' || c > '~' || c == '&' || c == '^' {
			return false
		}
	}
	return true
}

// unquoteField returns a text up to the quote that closes its field in a table or in JSON, or up to
// an escaped line end. It removes the escapes of quotes and backslashes.
func unquoteField(text string) string {
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		two := text[i:min(i+2, len(text))]
		switch {
		case two == `""` || two == `\"` || two == `\\`:
			i++
			b.WriteByte(text[i])
		case text[i] == '"' || two == `\n`:
			return b.String()
		default:
			b.WriteByte(text[i])
		}
	}
	return b.String()
}
