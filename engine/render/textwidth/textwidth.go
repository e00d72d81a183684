// Package textwidth estimates how wide a text is drawn.
//
// The server does not know the size of the window. It estimates the width of each part and encodes it in a CSS
// class, which the container queries of static/css/stage/widths.css compare with the available width.
package textwidth

import (
	"slices"
	"sort"
	"strconv"
	"strings"
	"unicode"
)

// Em is a width in units of the diagram's font size.
type Em float64

// Widest is the largest width for which stage.css has a container query.
const Widest Em = 108

// Of estimates the width of a line in the diagram's font, erring on the wide side.
func Of(text string) Em {
	var width Em
	for _, r := range text {
		width += runeWidth(r)
	}
	return width
}

func runeWidth(r rune) Em {
	const narrow, usual, capital, wide Em = 0.33, 0.6, 0.72, 0.9
	switch r {
	case ' ', 'i', 'j', 'l', 'f', 't', 'r', 'I', '.', ',', ':', ';', '\'', '·', '(', ')':
		return narrow
	case 'm', 'w', 'M', 'W':
		return wide
	}
	if r > unicode.MaxLatin1 {
		return wide
	}
	if unicode.IsUpper(r) {
		return capital
	}
	return usual
}

// RoundUp rounds e up to a width for which stage.css has a container query. The result is at most
// Widest.
func (e Em) RoundUp() Em {
	step := 1
	if e > 64 {
		step = 4
	} else if e > 12 {
		step = 2
	}
	steps := (int(e+0.99) + step - 1) / step
	return min(Widest, max(5, Em(steps*step)))
}

func (e Em) breakpointClass(prefix string) string {
	return prefix + strconv.Itoa(int(e.RoundUp()))
}

// From returns the CSS class that shows an element only if its container is at least e wide.
func (e Em) From() string { return e.breakpointClass("from") }

// Below returns the CSS class that shows an element only if its container is narrower than e.
func (e Em) Below() string { return e.breakpointClass("below") }

// Wrapped returns the smallest width at which the texts together take at most the given number of lines. Each
// text begins on a new line.
func Wrapped(lines int, texts ...string) Em {
	paragraphs := make([][]Em, 0, 2) // a cell has at most two texts
	var width Em
	count := 0
	for _, text := range texts {
		if words := wordWidths(text); words != nil {
			paragraphs = append(paragraphs, words)
			width = max(width, slices.Max(words))
			count += len(words)
		}
	}
	if count <= lines {
		return width // each word can have a line of its own
	}
	const step = 0.25
	mostSteps := int(Of(strings.Join(texts, " "))/step) + 1
	fits := func(n int) bool { return countLines(paragraphs, width+Em(n)*step) <= max(lines, len(paragraphs)) }
	steps := sort.Search(mostSteps, fits)
	return width + Em(steps)*step
}

// wordWidths returns the widths of the parts of a text that no line break can divide.
func wordWidths(text string) (widths []Em) {
	for _, piece := range SplitIdentifiers(text) {
		for word := range strings.SplitAfterSeq(piece, " ") {
			if word != "" {
				widths = append(widths, Of(word))
			}
		}
	}
	return widths
}

func countLines(paragraphs [][]Em, width Em) (lines int) {
	for _, words := range paragraphs {
		var free Em
		for _, word := range words {
			if word > free {
				lines++
				free = width
			}
			free -= word
		}
	}
	return lines
}

// SplitIdentifiers splits text where a line may break inside an identifier: after an underscore,
// and between a lower-case and an upper-case letter.
func SplitIdentifiers(text string) []string {
	var pieces []string
	from := 0
	last := rune(0)
	for i, r := range text {
		followsUnderscore := last == '_' && r != '_'
		beginsWord := unicode.IsUpper(r) && unicode.IsLower(last)
		if i > from && (followsUnderscore || beginsWord) {
			pieces = append(pieces, text[from:i])
			from = i
		}
		last = r
	}
	return append(pieces, text[from:])
}
