package trace

import (
	"fmt"
	"slices"

	"interleave/engine/internal/prefix"
	"interleave/engine/value"
)

// MaxComparedLetters is how many letters of two long values are compared to find and show where they differ.
const MaxComparedLetters = 4000

// ShortenApart shortens each value to about limit letters. Equal values get the same text, and unequal values
// always get different texts.
func ShortenApart(values []value.Value, limit int) []string {
	firsts := FirstEqualPositions(values)
	whole := make([][]rune, len(values))
	texts := make([]string, len(values))
	alike := map[string][]int{}
	for i, v := range values {
		if firsts[i] == i {
			text := SummarizeValue(v, MaxComparedLetters)
			whole[i] = []rune(text)
			texts[i] = ShortenText(text, limit)
			alike[texts[i]] = append(alike[texts[i]], i)
		}
	}
	for _, group := range alike {
		for _, i := range group {
			common := 0 // with the most similar one
			for _, other := range group {
				if other != i {
					common = max(common, prefix.CommonLength(whole[i], whole[other]))
				}
			}
			if common > 0 {
				texts[i] = CutAround(whole[i], common, limit)
			}
		}
	}
	for i, tag := range TagLookalikes(texts, firsts) {
		texts[i] += tag
	}
	for i, first := range firsts {
		texts[i] = texts[first]
	}
	return texts
}

// FirstEqualPositions returns for each value the position of the first one that equals it.
func FirstEqualPositions(values []value.Value) []int {
	index := value.NewIndex(values)
	firsts := make([]int, len(values))
	for i, v := range values {
		firsts[i] = index.Find(v, -1)
	}
	return firsts
}

// TagLookalikes returns a suffix for each text: a number such as " #2" if different values share the text, and
// otherwise "". firsts identifies the values; see [FirstEqualPositions].
func TagLookalikes(texts []string, firsts []int) []string {
	meanings := map[string][]int{}
	for i, text := range texts {
		if !slices.Contains(meanings[text], firsts[i]) {
			meanings[text] = append(meanings[text], firsts[i])
		}
	}
	tags := make([]string, len(texts))
	for i, text := range texts {
		if len(meanings[text]) > 1 {
			tags[i] = fmt.Sprint(" #", slices.Index(meanings[text], firsts[i])+1)
		}
	}
	return tags
}
