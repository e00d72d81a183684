package stepview

import (
	"slices"
	"strings"
	"unicode"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/engine/stage"
)

// headline says what has just happened.
func (u *Run) headline() string {
	switch n := u.a.Step; {
	case u.trace.Len() == 0 && u.a.Scenario.Origin.CanBranch():
		return "Choose what happens first"
	case n == 0:
		return "The start: nothing has happened yet"
	}
	return u.capitalize(u.Sentence())
}

// capitalize begins a sentence with a capital, unless it begins with the name of a component.
func (u *Run) capitalize(sentence string) string {
	s := u.a.Scenario
	if slices.ContainsFunc(s.Components, func(c engine.Component) bool { return strings.HasPrefix(sentence, s.TitleOf(c.Key)) }) {
		return sentence
	}
	return sentences.Capitalize(sentence)
}

// skipReason says why the event of the step that is shown did not happen, or is empty.
func (u *Run) skipReason() string {
	if step := u.trace.Steps[u.a.Step]; !step.Happened() {
		return "It cannot happen here: " + step.Reason + "."
	}
	return ""
}

// phrase is a part of a sentence. If it is a term, means is its definition.
type phrase struct{ text, means string }

// explain splits a sentence at the first use of each term that the stage explains.
func (u *Run) explain(sentence string) []phrase {
	terms := u.stageTerms()
	var all []phrase
	start := 0
	for i := 0; i < len(sentence); i++ {
		if i > 0 && sentence[i-1] != ' ' {
			continue
		}
		for t, term := range terms {
			if n := termLength(sentence[i:], term); n > 0 {
				all = append(all, phrase{text: sentence[start:i]}, phrase{sentence[i : i+n], stage.Define(u.a.Scenario, term)})
				terms, start, i = slices.Delete(terms, t, t+1), i+n, i+n-1
				break
			}
		}
	}
	return append(all, phrase{text: sentence[start:]})
}

// stageTerms lists the terms of the stage, the longest first.
func (u *Run) stageTerms() []string {
	var terms []string
	for _, node := range u.Stage().Scene.Nodes {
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
	slices.Sort(terms)
	terms = slices.DeleteFunc(slices.Compact(terms), func(term string) bool { return term == "" })
	slices.SortStableFunc(terms, func(a, b string) int { return len(b) - len(a) })
	return terms
}

// termLength returns the length of a term, or of a regular form of it, at the start of a text.
// It returns 0 if the text begins otherwise.
func termLength(text, term string) int {
	forms := []string{term, term + "s", term + "es", term + "d", term + "ed"}
	if stem, ok := strings.CutSuffix(term, "y"); ok {
		forms = append(forms, stem+"ies", stem+"ied")
	}
	for _, form := range forms {
		n := len(form)
		if len(text) >= n && strings.EqualFold(text[:n], form) && (len(text) == n || !unicode.IsLetter(rune(text[n]))) {
			return n
		}
	}
	return 0
}
