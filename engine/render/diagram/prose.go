package diagram

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/a-h/templ"
)

// A phrase is a part of a sentence.
type phrase struct {
	text         string
	definition   string // if it is a term of the glossary
	isIdentifier bool
}

// Prose renders a sentence, and keeps browsers from translating its identifiers. If a diagram is given, the
// first use of each of its terms gets the definition.
func Prose(sentence string, s *Diagram) templ.Component {
	var terms []string
	if s != nil {
		terms = s.terms()
	}
	var all []phrase
	start := 0
	for i := 0; i < len(sentence); i++ {
		if i > 0 && sentence[i-1] != ' ' {
			continue
		}
		rest := sentence[i:]
		length := identifierLength(rest)
		found := phrase{isIdentifier: length > 0}
		if t := slices.IndexFunc(terms, func(term string) bool { return termPrefixLength(rest, term) > 0 }); t >= 0 {
			length = termPrefixLength(rest, terms[t])
			found.definition = define(s.scenario, terms[t])
			terms = slices.Delete(terms, t, t+1)
		}
		found.text = rest[:length]
		if length > 0 {
			all = append(all, phrase{text: sentence[start:i]}, found)
			start = i + length
			i += length - 1
		}
	}
	return phrases(append(all, phrase{text: sentence[start:]}))
}

// identifierLength returns the length of a word such as DeleteBucket or NOT_FOUND at the start of text, or 0.
func identifierLength(text string) int {
	rest := strings.TrimLeftFunc(text, func(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) })
	word := text[:len(text)-len(rest)]
	firstLower := strings.IndexFunc(word, unicode.IsLower)
	if strings.Contains(word, "_") || firstLower >= 0 && strings.ContainsFunc(word[firstLower:], unicode.IsUpper) {
		return len(word)
	}
	return 0
}

// terms returns the technical terms that the diagram explains, each once, the longest first.
func (d *Diagram) terms() (terms []string) {
	for _, node := range d.Scene.Nodes {
		for _, place := range node.Places {
			terms = append(terms, place.Term)
			for _, item := range place.Items {
				terms = append(terms, item.Term)
			}
			for _, mark := range place.Marks {
				terms = append(terms, mark.Term)
			}
		}
	}
	slices.SortFunc(terms, func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) })
	return slices.DeleteFunc(slices.Compact(terms), func(term string) bool { return term == "" })
}

// termPrefixLength returns the length of the term at the start of text, including a plural or
// past-tense ending. It returns 0 if text does not start with the term.
func termPrefixLength(text, term string) int {
	forms := []string{term, term + "s", term + "es", term + "d", term + "ed"}
	if stem, ok := strings.CutSuffix(term, "y"); ok {
		forms = append(forms, stem+"ies", stem+"ied")
	}
	for _, form := range forms {
		n := len(form)
		if len(text) < n || !strings.EqualFold(text[:n], form) {
			continue
		}
		if len(text) == n || !unicode.IsLetter(rune(text[n])) {
			return n
		}
	}
	return 0
}
