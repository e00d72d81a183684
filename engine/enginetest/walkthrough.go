package enginetest

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/engine/teach/walkthrough"
)

// Walkthrough checks the walkthrough of a scenario with WalkthroughFaults. A draft may have
// none. Stories checks what its commands print.
func Walkthrough(t *testing.T, s *engine.Scenario) {
	t.Helper()
	if !walkthrough.Has(s) {
		reportUnfinished(t, s, "it has no walkthrough: write stories/walk.txt")
		return
	}
	checkWalkthrough(t, s, walkthrough.Read)
	if walkthrough.HasPrimer(s) {
		checkWalkthrough(t, s, walkthrough.ReadPrimer)
	}
}

func checkWalkthrough(t *testing.T, s *engine.Scenario, read func(*engine.Scenario) (*walkthrough.Walkthrough, error)) {
	t.Helper()
	w, err := read(s)
	if err != nil {
		for fault := range strings.SplitSeq(err.Error(), "\n") {
			t.Error("stories/" + fault)
		}
		return
	}
	faults := WalkthroughFaults(s, w)
	for _, fault := range faults {
		t.Error("stories/" + fault)
	}
	if !s.Draft {
		return
	}
	finished := *s
	finished.Draft = false
	for _, fault := range WalkthroughFaults(&finished, w) {
		if !slices.Contains(faults, fault) {
			reportUnfinished(t, s, "stories/"+fault)
		}
	}
}

// The least that a finished walkthrough has.
const (
	fewestChapters  = 5 // in the main part
	fewestQuestions = 2
)

// WalkthroughFaults lists what is wrong with the text of a walkthrough, each with its line in
// walk.txt. Its numbers and values must be in the diagram. A draft may have few chapters and
// questions.
func WalkthroughFaults(s *engine.Scenario, w *walkthrough.Walkthrough) []string {
	l := newLinter(s, w)
	if !s.Draft {
		l.checkCompleteness(w)
	}
	for _, c := range w.Chapters {
		l.chapter = c.N
		switch {
		case !c.Unchecked:
			l.checkChapter(c)
		case !s.Draft:
			l.addFault("{{chapter", "only a draft may have an unchecked chapter: remove the word")
		}
	}
	return l.faults
}

// linter collects the faults of a walkthrough.
type linter struct {
	name    string // the name of the walkthrough's file
	file    string // the text of that file
	starts  []int  // the offset of each chapter in the text
	chapter int    // the chapter being checked, from 1; 0 for checks of the whole walkthrough
	faults  []string
}

func newLinter(s *engine.Scenario, w *walkthrough.Walkthrough) *linter {
	name := "walk.txt"
	if w.IsPrimer {
		name = "primer.txt"
	}
	text, err := fs.ReadFile(s.Stories, name)
	if err != nil {
		return &linter{faults: []string{err.Error()}}
	}
	l := &linter{name: name, file: strings.ReplaceAll(string(text), "\r\n", "\n")}
	at := 0
	for line := range strings.Lines(l.file) {
		if strings.HasPrefix(line, "## ") {
			l.starts = append(l.starts, at)
		}
		at += len(line)
	}
	return l
}

// addFault records a fault at the line of the current chapter that contains words.
func (l *linter) addFault(words, format string, args ...any) {
	at := 0
	if l.chapter > 0 && l.chapter <= len(l.starts) {
		at = l.starts[l.chapter-1]
		at += max(0, strings.Index(l.file[at:], words))
	}
	line := 1 + strings.Count(l.file[:at], "\n")
	l.faults = append(l.faults, fmt.Sprintf("%s:%d: %s", l.name, line, fmt.Sprintf(format, args...)))
}

// checkCompleteness reports a walkthrough with too few chapters or questions, with claims in only
// some chapters, or with most right answers at one position.
func (l *linter) checkCompleteness(w *walkthrough.Walkthrough) {
	asks := 0
	claims := 0
	positions := map[int]int{} // of right answers
	for _, c := range w.Chapters {
		if len(c.Claims) > 0 {
			claims++
		}
		if c.Asks() {
			asks++
		}
		if c.Ask != nil {
			positions[slices.IndexFunc(c.Ask.Choices, func(o walkthrough.Choice) bool { return o.Right })]++
		}
	}
	if n := w.Main(); n < fewestChapters {
		l.addFault("", "the main part has %s: write at least %d", sentences.Count(n, "chapter", "chapters"), fewestChapters)
	}
	l.checkChapterOrder(w)
	if asks < fewestQuestions {
		l.addFault("", "it has %s: write at least %d", sentences.Count(asks, "question", "questions"), fewestQuestions)
	}
	if claims > 0 && claims < len(w.Chapters) {
		l.addFault("", "%d of %d chapters show claims: add {{claims …}} to the others, or remove all", claims, len(w.Chapters))
	}
	for position, n := range positions {
		if asks >= fewestQuestions && 2*n > asks {
			l.addFault("", "%d of %d right answers have position %d: move some", n, asks, position+1)
		}
	}
}

// checkChapterOrder reports chapters that are out of order. Only the last chapter of the main part may be a
// summary. It must be a summary if chapters for maintainers follow, since it tells other readers that they can
// stop.
func (l *linter) checkChapterOrder(w *walkthrough.Walkthrough) {
	last := w.Main() - 1
	for i, c := range w.Chapters {
		l.chapter = c.N
		switch {
		case c.Maintainers && i <= last:
			l.addFault("{{chapter", "a chapter for maintainers comes after the summary: move %s to the end", quoteOnOneLine(c.Title))
		case i == last && !c.Summary && last < len(w.Chapters)-1:
			l.addFault("{{chapter", "the main part ends with a summary: write {{chapter %s summary}} below this title, or add one", c.Name)
		case i != last && c.Summary:
			l.addFault("{{chapter", "only the last chapter of the main part is a summary: remove the word, or move %s", quoteOnOneLine(c.Title))
		}
	}
	l.chapter = 0
}

// checkChapter reports the faults of a chapter.
func (l *linter) checkChapter(c walkthrough.Chapter) {
	first := c.First()
	l.checkValuesAreShown("the title", c.Title, newDiagramVocabulary(first))
	if !c.Waits() {
		l.checkPart(c.Shown, resultVocabulary(c), "write below the title what happens here")
		return
	}
	turn := "question"
	before := newDiagramVocabulary(c.Before)
	if c.Experiment != nil {
		l.checkPart(c.Before, before, "write below the title what there is to find out")
		for _, t := range c.Experiment.Trials {
			t.Text = t.Headline + ". " + t.Text
			if !t.IsKnown {
				l.checkPart(t.NarratedState, before.mergedWith(newDiagramVocabulary(t.NarratedState)), "")
			}
		}
		return
	}
	prompt := c.Before
	if c.Move != nil {
		turn = "move"
		before = before.withWordsOf(c.Move.Sentence)
		prompt.Text = c.Move.Text
		l.checkNarration(prompt, before)
		for _, d := range c.Move.Detours {
			prompt.Text = d.Label
			l.checkNarration(prompt, before)
			l.checkNarration(d.NarratedState, before.mergedWith(newDiagramVocabulary(d.NarratedState)))
		}
	}
	if c.Ask != nil {
		turn = "question"
		prompt.Text = c.Ask.Text
		l.checkNarration(prompt, before)
	}
	l.checkPart(c.Before, before, "") // the question or the move may say it all
	after := before.mergedWith(resultVocabulary(c))
	l.checkPart(c.Shown, after, "write below the command that follows the "+turn+" what happens, and why")
	if c.Ask != nil {
		l.checkAnswers(c, after)
	}
}

// resultVocabulary returns the words of the one or two diagrams with which a chapter ends.
func resultVocabulary(c walkthrough.Chapter) diagramVocabulary {
	if c.Versus == nil {
		return newDiagramVocabulary(c.Shown)
	}
	return newDiagramVocabulary(c.Versus.Other).mergedWith(newDiagramVocabulary(c.Shown))
}

// checkPart reports the faults of a state and its text. missing is the advice to give if the text is empty. If
// missing is "", the text is optional.
func (l *linter) checkPart(p walkthrough.NarratedState, on diagramVocabulary, missing string) {
	if missing != "" && strings.TrimSpace(p.Text) == "" {
		l.addFault("", "a text is missing: %s", missing)
		return
	}
	l.checkNarration(p, on)
	for _, key := range p.Unseen() {
		l.addFault(key, "the chapter shows the cell %s, but its place is still blank: introduce that here or earlier", key)
	}
}

// checkAnswers reports the faults of the answers to a question, and of their explanations.
func (l *linter) checkAnswers(c walkthrough.Chapter, on diagramVocabulary) {
	keys := map[string]bool{}
	for _, o := range c.Ask.Choices {
		for _, mark := range walkthrough.Marks(o.Text) {
			if m, err := c.Shown.Fill(mark); err != nil || m.Component == "" {
				l.addFault(o.Text, "the answer %s has the mark {{%s}}: only components may stand there", quoteOnOneLine(o.Text), mark)
			}
		}
		if keys[o.Key] {
			l.addFault(o.Text, "another answer of this question is %s as well: remove one", quoteOnOneLine(o.Text))
		}
		keys[o.Key] = true
		if o.Right {
			continue
		}
		why := c.Shown
		why.Text = o.Why
		if len(splitSentences(o.Why)) == 0 {
			l.addFault(o.Text, "write behind the answer %s why it is wrong: \"- %s | It …\"", quoteOnOneLine(o.Text), o.Text)
		}
		l.checkNarration(why, on.withWordsOf(o.Text))
	}
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
