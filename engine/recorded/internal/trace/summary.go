package trace

import (
	"strings"
	"unicode/utf8"

	"interleave/engine/value"
)

// Lengths of texts, in letters.
const (
	MaxSummary  = 28  // of a value that is folded
	MaxEditText = 120 // of a value in the list of changes
	MaxLeaf     = 400 // of a string
	MaxInline   = 16  // of a tuple or a set that is shown as one text, and of the value of a pair
)

// SummarizeValue returns a value on one line, cut at about a number of letters. A string has no
// quotes unless it is empty or has odd spaces.
func SummarizeValue(v value.Value, limit int) string {
	switch v.Kind {
	case value.None:
		return "–"
	case value.Set:
		return "{" + SummarizeMembers(v, limit-2) + "}"
	case value.Sequence:
		return "⟨" + SummarizeMembers(v, limit-2) + "⟩"
	case value.Record, value.Map:
		if v.Notation == value.Variant { // a long tag must not leave the content without room
			return v.Keys[0].Text + "(" + SummarizeMembers(v.Items[0], max(limit-len(v.Keys[0].Text), min(limit, MaxInline))) + ")"
		}
		return "[" + SummarizeMembers(v, limit-2) + "]"
	}
	if v.Text == "" {
		return `""`
	}
	text := ShortenText(v.Text, max(limit, MaxSummary))
	if v.HasOddSpaces() {
		return `"` + text + `"`
	}
	return text
}

// ShortenText cuts a text to about limit letters. A name without spaces keeps its last number, because host names
// differ in that number.
func ShortenText(text string, limit int) string {
	letters := 0
	for i := range text {
		letters++
		if letters <= limit {
			continue
		}
		if digit := strings.LastIndexAny(text, "0123456789"); digit >= i && len(text) <= MaxLeaf && !strings.Contains(text, " ") {
			return CutAround([]rune(text), utf8.RuneCountInString(text[:digit]), limit)
		}
		return text[:i] + "…"
	}
	return text
}

// CutAround cuts a text to about a number of letters: its beginning, and the part around a position.
func CutAround(text []rune, at, limit int) string {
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

// SummarizeMembers is like [SummarizeValue], but leaves out the outer brackets.
func SummarizeMembers(v value.Value, limit int) string {
	if !v.HasMembers() {
		return SummarizeValue(v, limit)
	}
	var parts []string
	for i, item := range v.Items {
		if limit <= 0 {
			parts = append(parts, "…")
			break
		}
		text := ""
		if v.Kind == value.Record || v.Kind == value.Map {
			text = SummarizeValue(v.Keys[i], limit) + ": "
		}
		text += SummarizeValue(item, limit-len(text))
		parts = append(parts, text)
		limit = limit - len(text) - 2
	}
	return strings.Join(parts, ", ")
}

// Abbreviate joins the lines of a text, and cuts it to at most limit characters.
func Abbreviate(text string, limit int) string {
	text = strings.Join(strings.Fields(text[:min(len(text), 100*limit)]), " ")
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:limit-1]) + "…"
	}
	return text
}
