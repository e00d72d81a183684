package stepview

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// Headline holds the sentence about what has just happened, and the verdict under it.
type Headline struct {
	Text       string
	SkipReason string // why that could not happen; empty: it did
	Verdict    Verdict
	Endings    *Endings // for the panel; nil for an opened file and in a challenge
	Buttons    []button

	sequel      button // plays what follows the failure or the end of the run
	sideStep    button // a second way on, as a link
	isOutcome   bool   // Text says how the run has ended, and has the tone of the verdict
	terms       glossary
	jump        page.Link // to the step that the verdict names
	walkthrough string    // the URL of the chapter from which the reader came, or ""
}

func newHeadline(r *Run, at position, text string, v Verdict) Headline {
	v.Key = setupwords.Spell(r.addr.Scenario, v.Key)
	h := Headline{Text: setupwords.Spell(r.addr.Scenario, text), Verdict: v, terms: glossary{r.addr.Scenario, stageTerms(r)}}
	if v.Step >= 0 {
		h.jump = at.link(v.Step)
	}
	if r.addr.Left.Name != "" && r.places.HasWalk(r.addr.Scenario) {
		h.walkthrough = walkthroughURL(r)
	}
	return h
}

// verdictLengthClass returns the CSS class, such as "long", that makes the line under the headline
// fit its box, or "" if the line is short.
func (h Headline) verdictLengthClass() string {
	v := h.Verdict
	return textLengthClass((len(h.SkipReason) + len(v.Key) + len(v.Hint) + len(v.More) + len(v.Next.label)) / 2)
}

// addButton adds a control beside the headline.
func (h *Headline) addButton(id, label string, link page.Link) {
	h.Buttons = append(h.Buttons, button{id: id, label: label, link: link})
}

// announcement returns the event and the verdict as text for a screen reader. For an opened file,
// whose events have only names, it also counts the changes.
func (h Headline) announcement(r *Run, at position) string {
	v, step := h.Verdict, fmt.Sprintf("Step %d of %d.", at.step, at.lastDrawn())
	if r.addr.Step == 0 {
		return page.Announcement(step, v.Key, v.More)
	}
	changes := ""
	if r.offers(withVariables) {
		changes = changeSummary(r)
	}
	return page.Announcement(step+" "+h.Text+". "+v.Key, v.Hint, v.More, changes)
}

// eventHeadline returns the event of the step shown as a headline. At step 0 it returns a fixed
// text, such as "The start: nothing has happened yet".
func eventHeadline(r *Run) string {
	switch n := r.addr.Step; {
	case r.trace.Len() == 0 && r.addr.Scenario.Origin.CanBranch():
		return "Choose what happens first"
	case n == 0:
		return "The start: nothing has happened yet"
	}
	return r.capitalize(r.Sentence())
}

// capitalize begins a sentence with a capital, unless it begins with the name of a component.
func (r *Run) capitalize(sentence string) string {
	s := r.addr.Scenario
	if slices.ContainsFunc(s.Components, func(c engine.Component) bool { return strings.HasPrefix(sentence, s.TitleOf(c.Key)) }) {
		return sentence
	}
	return sentences.Capitalize(sentence)
}

// skipReason returns why the event of the step shown did not happen, or "".
func skipReason(r *Run) string {
	if step := r.trace.Steps[r.addr.Step]; !step.Happened() {
		return "It cannot happen here: " + step.Reason + "."
	}
	return ""
}

// phrase is a part of a sentence. It has a definition if it is a term of the glossary.
type phrase struct{ text, definition string }

// glossary holds the terms that a stage explains, the longest first.
type glossary struct {
	scenario *engine.Scenario
	terms    []string
}

// splitAtTerms splits sentence into phrases. The first use of each of g's terms becomes a phrase of
// its own, with the term's definition. The text between them has none.
func (g glossary) splitAtTerms(sentence string) []phrase {
	terms := slices.Clone(g.terms)
	var all []phrase
	start := 0
	for i := 0; i < len(sentence); i++ {
		if i > 0 && sentence[i-1] != ' ' {
			continue
		}
		for t, term := range terms {
			if n := termPrefixLength(sentence[i:], term); n > 0 {
				all = append(all, phrase{text: sentence[start:i]}, phrase{sentence[i : i+n], stage.Define(g.scenario, term)})
				terms, start, i = slices.Delete(terms, t, t+1), i+n, i+n-1
				break
			}
		}
	}
	return append(all, phrase{text: sentence[start:]})
}

// stageTerms returns the technical terms that r's stage explains, each once, the longest first.
func stageTerms(r *Run) []string {
	var terms []string
	for _, node := range r.Stage().Scene.Nodes {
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

// termPrefixLength returns the length of the term at the start of text, including a plural or
// past-tense ending. It returns 0 if text does not start with the term.
func termPrefixLength(text, term string) int {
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

// walkthroughURL returns the URL of the walkthrough chapter from which the reader came, or else of
// the first chapter.
func walkthroughURL(r *Run) string {
	if r.addr.Left.Name != "" {
		return r.places.Path(r.addr.Left.String())
	}
	return r.places.Tour(r.addr.Scenario, false)
}
