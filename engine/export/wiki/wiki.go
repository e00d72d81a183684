// Package wiki escapes text for Jira markup and for Markdown, so that it is shown as it is.
package wiki

import (
	"regexp"
	"strings"
	"unicode"
)

// EscapeJira returns markup that Jira shows as the text, without links, mentions or emoticons.
func EscapeJira(text string) string {
	return strings.ReplaceAll(escape(escapeColons(jiraEntities.Replace(text)), jiraSigns, "_+-"), ";)", ";&#41;")
}

// EscapeMarkdown returns Markdown that is shown as the text, without links, mentions or emoji.
func EscapeMarkdown(text string) string { return EscapeMarkdownWith(text, MarkdownCode) }

// EscapeMarkdownWith is like [EscapeMarkdown], and calls code for each word that only a code span
// can keep from becoming a link or an emoji.
func EscapeMarkdownWith(text string, code func(word string) string) string {
	var b strings.Builder
	from := 0
	for _, at := range findLinkLike(text) {
		if word := text[at[0]:at[1]]; !valueAtIndex.MatchString(word) {
			b.WriteString(escape(text[from:at[0]], markdownSigns, "_") + code(word))
			from = at[1]
		}
	}
	return b.String() + escape(text[from:], markdownSigns, "_")
}

// findLinkLike returns the start and the end of each match of linkLike. That pattern is slow, so it sees only the words
// that have one of its signs.
func findLinkLike(text string) (all [][2]int) {
	start := 0
	for word := range strings.SplitAfterSeq(text, " ") {
		if strings.ContainsAny(word, ":.@#-") {
			for _, at := range linkLike.FindAllStringIndex(word, -1) {
				all = append(all, [2]int{start + at[0], start + at[1]})
			}
		}
		start += len(word)
	}
	return all
}

// MarkdownCode returns a code span for a text without backticks.
func MarkdownCode(text string) string {
	if strings.Contains(text, "@") {
		text = " " + text + " " // which is not shown; some parsers take the backtick for a part of a mail address
	}
	return "`" + text + "`"
}

var (
	// linkLike matches words that GitHub makes a link or an emoji of, however they are escaped. A word
	// ends at a backtick or a bar, which would end its span or its table cell.
	linkLike = regexp.MustCompile(`[!-_a-{}~]*(?:://|(?i:www)\.|@[\w.-]|#\d|\b(?i:gh)-\d|:(?:[\w+-]*[A-Za-z][\w+-]*|[+-]1|100|1234):)[!-_a-{}~]*`)
	// valueAtIndex matches a value such as marker@3, which is neither a mention nor an address.
	valueAtIndex = regexp.MustCompile(`^[A-Za-z]+@\d{1,6}[.,;]?$`)
	// jiraEntities replaces the signs that no backslash escapes.
	jiraEntities = strings.NewReplacer("&", "&#38;", "#", "&#35;", "@", "&#64;", "<", "&#60;")
)

// The signs that mean something wherever they stand.
var (
	markdownSigns = strings.NewReplacer(
		`\`, `\\`,
		"`", "\\`",
		"*", `\*`,
		"<", `\<`,
		"[", `\[`,
		"]", `\]`,
		"|", `\|`,
		"~", `\~`,
		"&", `\&`,
		"$", `\$`,
		"#", `\#`,
	)
	jiraSigns = strings.NewReplacer(
		`\`, "&#92;", // two backslashes would break the line in Jira
		"{", `\{`,
		"}", `\}`,
		"*", `\*`,
		"[", `\[`,
		"]", `\]`,
		"|", `\|`,
		"~", `\~`,
		"^", `\^`,
		"!", `\!`,
		"??", `\?\?`,
		"(x)", `\(x)`,
		"(/)", `\(/)`,
		"(i)", `\(i)`,
		"(?)", `\(?)`,
		"(+)", `\(+)`,
		"(-)", `\(-)`,
		"(y)", `\(y)`,
		"(n)", `\(n)`,
		"(on)", `\(on)`,
		"(off)", `\(off)`,
		"(flag)", `\(flag)`,
		"(flagoff)", `\(flagoff)`,
	)
)

// escapeColons replaces each colon that may begin an emoticon, such as :D, or make a link, as in file:x. A colon means
// nothing to Jira before a space, or between the digits of a time.
func escapeColons(text string) string {
	var b strings.Builder
	all := []rune("." + text + ".")
	for i := 1; i < len(all)-1; i++ {
		isInTime := unicode.IsDigit(all[i-1]) && unicode.IsDigit(all[i+1])
		if all[i] == ':' && all[i+1] != ' ' && !isInTime {
			b.WriteString("&#58;")
		} else {
			b.WriteRune(all[i])
		}
	}
	return b.String()
}

// escape applies signs to a text, and puts a backslash before each character in edges. It skips such a character
// inside a word or between two spaces, so that CONTAINS_SNAPSHOT stays readable.
func escape(text string, signs *strings.Replacer, edges string) string {
	var b strings.Builder
	all := []rune(" " + signs.Replace(text) + " ")
	inWord := func(i int) bool { return unicode.IsLetter(all[i]) || unicode.IsDigit(all[i]) }
	for i := 1; i < len(all)-1; i++ {
		within := inWord(i-1) && inWord(i+1)
		alone := all[i-1] == ' ' && all[i+1] == ' '
		if strings.ContainsRune(edges, all[i]) && !within && !alone {
			b.WriteByte('\\')
		}
		b.WriteRune(all[i])
	}
	return b.String()
}
