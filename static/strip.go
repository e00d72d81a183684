package static

import (
	"iter"
	"regexp"
	"strings"
)

// These functions work line by line, and do not parse JavaScript. For example, they would change a template literal
// that spans several lines. So TestScripts in e2e checks that each script keeps its syntax tree.
//
// They run at each start of a static site's engine. A regular expression would be many times slower, unless it
// begins with a literal.

// stripScript removes a script's indentation, its whole-line comments and its end-of-line comments. It keeps the line
// breaks, so a script that is not bundled has the line numbers of its source.
func stripScript(script string) string {
	var out strings.Builder
	for line := range codeLines(script) {
		out.WriteString(withoutEndComment(line))
	}
	return out.String()
}

// withoutEndComment removes the comment at the end of a line. The comment stays if it contains a double quote or a
// backquote, because its slashes may be inside a string.
func withoutEndComment(line string) string {
	const opening = " // "
	if !strings.Contains(line, opening) {
		return line
	}
	afterStrings := strings.LastIndexAny(line, "\"`") + 1
	if code, _, ok := strings.Cut(line[afterStrings:], opening); ok {
		return line[:afterStrings] + code + lineBreaksOf(line)
	}
	return line
}

var typeCast = regexp.MustCompile(`/\*\* @type \{[^\n]*?\} \*/ `)

// stripModule removes a module's indentation, whole-line comments, blank lines and type casts.
func stripModule(module string) string {
	var out strings.Builder
	for line := range codeLines(module) {
		if !strings.HasPrefix(line, "\n") {
			out.WriteString(line)
		}
	}
	return typeCast.ReplaceAllString(out.String(), "")
}

// codeLines yields the lines of a script with their line breaks, but without indentation. If a line comment or a doc
// comment shares no line with code, it yields only the comment's line breaks.
func codeLines(script string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for rest := script; rest != ""; {
			rest = strings.TrimLeft(rest, " ")
			line := firstLine(rest)
			if comment := leadingComment(rest); comment != "" {
				line = lineBreaksOf(comment)
				rest = rest[len(comment):]
			} else {
				rest = rest[len(line):]
			}
			if !yield(line) {
				return
			}
		}
	}
}

// leadingComment returns the line comment or doc comment with which a script begins, or "" if code follows on the
// comment's last line.
func leadingComment(script string) string {
	if strings.HasPrefix(script, "//") {
		return firstLine(script)
	}
	if !strings.HasPrefix(script, "/**") {
		return ""
	}
	_, after, isClosed := strings.Cut(script, "*/")
	if !isClosed || after != "" && after[0] != '\n' {
		return ""
	}
	return script[:len(script)-len(after)]
}

// firstLine returns the first line of a text, with its line break.
func firstLine(text string) string {
	if end := strings.IndexByte(text, '\n'); end >= 0 {
		return text[:end+1]
	}
	return text
}

func lineBreaksOf(text string) string { return strings.Repeat("\n", strings.Count(text, "\n")) }
