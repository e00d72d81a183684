package export

import (
	"fmt"
	"strings"

	"interleave/engine/export/runjson"
)

// A longList is a member of a JSON document that has an object for each step from first to last.
type longList struct {
	key         string
	first, last int
	item        func(step int) string // as JSON, on one line
}

// printJSON writes a document in the layout of [marshalByLines], but never holds more than one item of its long
// list. The document itself must have that list empty.
func (o *output) printJSON(document any, list longList) {
	o.expect(o.estimateTotal(list.first, list.last, func(n int) int { return len(list.item(n)) }))
	opening := fmt.Sprintf("\n %q:[", list.key)
	head, rest, _ := strings.Cut(marshalByLines(document), opening)
	o.print(head + opening)
	separator := "\n  "
	for n := range o.steps(list.first, list.last) {
		o.print(separator)
		o.print(list.item(n))
		separator = ",\n  "
	}
	o.print(rest)
}

// marshal returns a value as JSON on one line.
func marshal(value any) string {
	text, err := runjson.Line(value)
	if err != nil {
		panic(err) // cannot happen: the value has only structs, maps, strings and numbers
	}
	return strings.TrimSuffix(text, "\n")
}

// marshalByLines returns a value as JSON that a person can read and compare. Each top-level member
// has a line, and so has each object in a top-level list.
func marshalByLines(value any) string {
	text := marshal(value)
	var b strings.Builder
	depth := 0
	quoted := false
	skip := false
	for i, c := range text {
		switch {
		case skip:
			skip = false
		case quoted:
			quoted = c != '"'
			skip = c == '\\'
		case c == '"':
			quoted = true
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		}
		isLastBrace := depth == 0 && i > 0
		if isLastBrace {
			b.WriteString("\n")
		}
		b.WriteRune(c)
		if quoted {
			continue
		}
		objectFollows := strings.HasPrefix(text[i+1:], "{")
		beginsMember := depth == 1 && (c == '{' || c == ',')
		beginsListItem := depth == 2 && (c == '[' || c == ',')
		if beginsMember || (beginsListItem && objectFollows) {
			b.WriteString("\n" + strings.Repeat(" ", depth))
		}
	}
	return b.String() + "\n"
}

// jsonText builds JSON piece by piece.
type jsonText struct{ strings.Builder }

// writeText writes a JSON string. Most need no escape, and package json would take ten times as long for them.
func (t *jsonText) writeText(text string) {
	if strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' || r == '"' || r == '\\' }) {
		t.WriteString(marshal(text))
		return
	}
	t.WriteByte('"')
	t.WriteString(text)
	t.WriteByte('"')
}
