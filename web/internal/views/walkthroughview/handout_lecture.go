package walkthroughview

import (
	"slices"

	"interleave/engine"
)

// splitAtAnswers divides the chapters of a lecture between its worksheet and the answers. A question is in both.
func (h Handout) splitAtAnswers() (sheet, answers []shownChapter) {
	for i, ch := range h.chapters {
		if h.concludes(i) {
			answers = append(answers, ch)
			continue
		}
		sheet = append(sheet, ch)
		if ch.Asks() {
			answers = append(answers, ch)
		}
	}
	return sheet, answers
}

// concludes reports whether the chapter at index i follows the last question on its bug, so that it may tell the
// results. A lecture's own chapter is about all bugs.
func (h Handout) concludes(i int) bool {
	bug := h.chapters[i].stop().Bug
	asksAboutBug := func(ch shownChapter) bool { return ch.Asks() && (bug == 0 || ch.stop().Bug == bug) }
	return slices.ContainsFunc(h.chapters[:i], asksAboutBug) && !slices.ContainsFunc(h.chapters[i:], asksAboutBug)
}

// lectureTerms returns the words of the glossaries that the chapters use, each once.
func (h Handout) lectureTerms() (all []engine.Term) {
	for _, ch := range h.chapters {
		text := ch.glossaryText()
		for _, panel := range ch.Panels {
			text += panel.Failure.Text
		}
		for i := 0; ch.Experiment != nil && i < len(ch.Experiment.Rules); i++ {
			text += ch.Experiment.Rules[i]
		}
		for _, term := range termsIn(ch.addr.Scenario, text) {
			if !slices.ContainsFunc(all, func(t engine.Term) bool { return t.Key() == term.Key() }) {
				all = append(all, term)
			}
		}
	}
	return all
}
