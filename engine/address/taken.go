package address

import (
	"slices"
	"strings"
)

// Taken names something that stood around or inside a pasted link, and was removed from it.
type Taken string

// These are the things that can be removed. [TakenOff] describes them to the user.
const (
	TakenMarks  Taken = "marks"  // quotes, brackets, a sentence's full stop
	TakenWords  Taken = "words"  // before and after it
	TakenBreaks Taken = "breaks" // where a terminal or a mail program wrapped it
	TakenCodes  Taken = "codes"  // &amp; and %3F
	TakenOuter  Taken = "outer"  // the link of a mail filter
	TakenDashes Taken = "dashes" // those of a word processor
)

var takenWords = map[Taken]string{
	TakenMarks:  "quotes, brackets or punctuation around it",
	TakenWords:  "words around it",
	TakenBreaks: "line breaks and spaces inside it",
	TakenCodes:  "the encoding of & and ?",
	TakenOuter:  "another link around it",
	TakenDashes: "long dashes in place of hyphens",
}

// TakenOff returns a sentence on what was removed from a link, or "" if nothing known was.
func TakenOff(all []Taken) string {
	var words []string
	for _, t := range all {
		if w := takenWords[t]; w != "" && !slices.Contains(words, w) {
			words = append(words, w)
		}
	}
	if words == nil {
		return ""
	}
	return "Removed from the link: " + strings.Join(words, "; ") + "."
}

// takenKey is the key of the note on what was removed from a link.
const takenKey = "taken"

// Told returns the part of a query that makes the page say what was removed from a link, or "" if
// nothing was.
func Told(all []Taken) string {
	if TakenOff(all) == "" {
		return ""
	}
	words := make([]string, len(all))
	for i, t := range all {
		words[i] = string(t)
	}
	return takenKey + "=" + strings.Join(words, ".")
}

// parseTaken splits a value at its dots into the kinds of damage that were removed from a link.
func parseTaken(value string) (all []Taken) {
	for word := range strings.SplitSeq(value, ".") {
		all = append(all, Taken(word))
	}
	return all
}
