// Package wiki keeps a text from meaning anything in the markup of Jira or in Markdown.
package wiki

import (
	"strings"
	"unicode"
)

// EscapeJira returns markup that Jira shows as the text.
func EscapeJira(text string) string { return escape(text, jiraSigns, "_+-") }

// EscapeMarkdown returns Markdown that is shown as the text.
func EscapeMarkdown(text string) string { return escape(text, markdownSigns, "_") }

// The signs that mean something wherever they stand.
var (
	markdownSigns = strings.NewReplacer(`\`, `\\`, "`", "\\`", "*", `\*`, "<", `\<`, "[", `\[`, "]", `\]`, "|", `\|`, "~", `\~`, "&", `\&`, "$", `\$`, "#", `\#`)
	// Two backslashes would break the line in Jira.
	jiraSigns = strings.NewReplacer(`\`, "&#92;", "{", `\{`, "}", `\}`, "*", `\*`, "[", `\[`, "]", `\]`, "|", `\|`, "~", `\~`, "^", `\^`, "!", `\!`, "??", `\?\?`,
		"(x)", `\(x)`, "(/)", `\(/)`, "(i)", `\(i)`, "(?)", `\(?)`, "(+)", `\(+)`, "(-)", `\(-)`, "(y)", `\(y)`, "(n)", `\(n)`, "(on)", `\(on)`, "(off)", `\(off)`)
)

// escape replaces signs, and escapes edges only where a word begins or ends, so that
// CONTAINS_SNAPSHOT can be read as it stands.
func escape(text string, signs *strings.Replacer, edges string) string {
	var b strings.Builder
	all := []rune(" " + signs.Replace(text) + " ")
	inWord := func(i int) bool { return unicode.IsLetter(all[i]) || unicode.IsDigit(all[i]) }
	for i := 1; i < len(all)-1; i++ {
		within, alone := inWord(i-1) && inWord(i+1), all[i-1] == ' ' && all[i+1] == ' '
		if strings.ContainsRune(edges, all[i]) && !within && !alone {
			b.WriteByte('\\')
		}
		b.WriteRune(all[i])
	}
	return b.String()
}
