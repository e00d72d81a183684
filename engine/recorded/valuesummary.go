package recorded

import (
	"strings"
	"unicode/utf8"

	"interleave/engine/value"
)

// Lengths of texts, in letters.
const (
	maxSummary  = 28  // of a value that is folded
	maxEditText = 120 // of a value in the list of changes
	maxLeaf     = 400 // of a string
	maxInline   = 16  // of a tuple or a set that is shown as one text, and of the value of a pair
)

// summarizeValue returns a value on one line, cut at about a number of letters. A string has no
// quotes unless it is empty or has odd spaces.
func summarizeValue(v value.Value, limit int) string {
	switch v.Kind {
	case value.None:
		return "–"
	case value.Set:
		return "{" + summarizeMembers(v, limit-2) + "}"
	case value.Sequence:
		return "⟨" + summarizeMembers(v, limit-2) + "⟩"
	case value.Record, value.Map:
		if v.Notation == value.Variant { // a long tag must not leave the content without room
			return v.Keys[0].Text + "(" + summarizeMembers(v.Items[0], max(limit-len(v.Keys[0].Text), min(limit, maxInline))) + ")"
		}
		return "[" + summarizeMembers(v, limit-2) + "]"
	}
	if v.Text == "" {
		return `""`
	}
	text := shortenText(v.Text, max(limit, maxSummary))
	if v.HasOddSpaces() {
		return `"` + text + `"`
	}
	return text
}

// shortenText cuts a text to about limit letters. A name without spaces keeps its last number, because host names
// differ in that number.
func shortenText(text string, limit int) string {
	letters := 0
	for i := range text {
		letters++
		if letters <= limit {
			continue
		}
		if digit := strings.LastIndexAny(text, "0123456789"); digit >= i && len(text) <= maxLeaf && !strings.Contains(text, " ") {
			return cutAround([]rune(text), utf8.RuneCountInString(text[:digit]), limit)
		}
		return text[:i] + "…"
	}
	return text
}

// cutAround cuts a text to about a number of letters: its beginning, and the part around a position.
func cutAround(text []rune, at, limit int) string {
	const after = 4
	end := min(len(text), at+after)
	head := limit / 2
	start := max(head, end-(limit-head-1))
	if len(text) <= limit || start >= end {
		return string(text[:min(len(text), limit)])
	}
	short := string(text[:head]) + "…" + string(text[start:end])
	if end < len(text) {
		short += "…"
	}
	return short
}

// summarizeMembers is like [summarizeValue], but leaves out the outer brackets.
func summarizeMembers(v value.Value, limit int) string {
	if !v.HasMembers() {
		return summarizeValue(v, limit)
	}
	var parts []string
	for i, item := range v.Items {
		if limit <= 0 {
			parts = append(parts, "…")
			break
		}
		text := ""
		if v.Kind == value.Record || v.Kind == value.Map {
			text = summarizeValue(v.Keys[i], limit) + ": "
		}
		text += summarizeValue(item, limit-len(text))
		parts = append(parts, text)
		limit = limit - len(text) - 2
	}
	return strings.Join(parts, ", ")
}
