package walkthroughview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/systems"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
	"interleave/web/internal/urls"
)

// Handout is a walkthrough to print: a worksheet, or a speaker's notes. It leaves out the chapters
// for maintainers.
type Handout struct {
	page.Frame
	View
	Scenario *engine.Scenario
	Whole    *walkthrough.Walkthrough
	chapters []shownChapter // each before the reader's turn
	minutes  []int          // by chapter
}

// newHandout returns the handout of a scenario's walkthrough or primer, which has been read.
func (v View) newHandout(s *engine.Scenario, whole *walkthrough.Walkthrough) Handout {
	h := Handout{View: v, Scenario: s, Whole: whole}
	contents := urls.ContentsAt(v.URLs, address.Chapter{Scenario: s, Name: whole.Chapters[0].Name})
	for i, c := range whole.Chapters[:whole.Main()] {
		h.addChapter(whole, address.Chapter{Scenario: s, Name: c.Name}, contents.Minutes[i])
	}
	return h
}

func (h *Handout) addChapter(whole *walkthrough.Walkthrough, at address.Chapter, minutes int) {
	l := h.newShownChapter(whole, at)
	l.isPrinted = true
	h.chapters = append(h.chapters, l)
	h.minutes = append(h.minutes, minutes)
}

// issueLabel returns the issue key of the report, "Primer" or "Lecture".
func (h Handout) issueLabel() string { return cmp.Or(kindLabel(h.Whole), h.Scenario.Issue) }

// worksheetTitle returns the title of the report, which names only the failure. The title of a walkthrough may
// name the cause, which the worksheet asks for.
func (h Handout) worksheetTitle() string {
	if h.Whole.IsPrimer {
		return h.Whole.Title
	}
	return h.Scenario.Title
}

// worksheetAndNotesLinks returns the links to the worksheet and to the speaker's notes.
func (h Handout) worksheetAndNotesLinks() (worksheet, notes page.NavLink) {
	worksheet.Href, notes.Href = h.chapters[0].handoutURLs()
	worksheet.Label = "Worksheet"
	notes.Label = "Speaker’s notes"
	return worksheet, notes
}

// printedChapters returns a copy of the chapters, which callers may filter.
func (h Handout) printedChapters() []shownChapter { return slices.Clone(h.chapters) }

// worksheetChapters returns the main chapters that ask a question, or all if none does.
func (h Handout) worksheetChapters() []shownChapter {
	all := h.printedChapters()
	if !slices.ContainsFunc(all, shownChapter.Asks) {
		return all
	}
	return slices.DeleteFunc(all, func(l shownChapter) bool { return !l.Asks() })
}

// afterTurn returns the chapter as it is after the reader's turn.
func (ch shownChapter) afterTurn() shownChapter {
	ch.addr = ch.addressAfterMove()
	return ch
}

func (h Handout) totalMinutes() (sum int) {
	for _, minutes := range h.minutes {
		sum += minutes
	}
	return sum
}

// gridChapters returns the chapters with an experiment. It returns nil unless the author has written the rules by
// which a student can work out the grid on paper. With those rules, the worksheet prints only the first chapter
// and the grids.
func (h Handout) gridChapters() []shownChapter {
	grids := slices.DeleteFunc(h.printedChapters(), func(l shownChapter) bool { return l.Experiment == nil })
	if len(grids) == 0 || grids[0].Experiment.Rules == nil {
		return nil
	}
	return grids
}

// withoutGiveaway returns the chapter as a worksheet prints its grid. A grid that tries fixes only on the one case
// that failed in an earlier grid must not name that case, because a student sees both grids at once.
func (ch shownChapter) withoutGiveaway() shownChapter {
	hasEarlierResult := slices.ContainsFunc(ch.Experiment.Trials, func(t walkthrough.Trial) bool { return t.IsKnown })
	if len(ch.Experiment.Columns) > 1 || !hasEarlierResult {
		return ch
	}
	grid := *ch.Experiment // other requests share the walkthrough
	grid.Columns = []string{"the case that failed without a fix"}
	ch.Experiment = &grid
	return ch
}

// questionChapters returns the chapters that the answer key covers.
func (h Handout) questionChapters() []shownChapter {
	if grids := h.gridChapters(); grids != nil {
		return grids
	}
	return slices.DeleteFunc(h.printedChapters(), func(l shownChapter) bool { return !l.Asks() })
}

// glossaryTerms returns the words of the glossary that the worksheet uses, each once.
func (h Handout) glossaryTerms() []engine.Term {
	var text strings.Builder
	if grids := h.gridChapters(); grids != nil {
		text.WriteString(h.printedChapters()[0].glossaryText())
		for _, l := range grids {
			text.WriteString(l.Before.Text + strings.Join(l.Experiment.Rules, " "))
		}
	} else {
		for _, l := range h.worksheetChapters() {
			text.WriteString(l.glossaryText())
		}
	}
	return termsIn(h.Scenario, text.String())
}

// termsIn returns the words of the glossary that a text marks, each once.
func termsIn(s *engine.Scenario, text string) (all []engine.Term) {
	for _, mark := range placeholderPattern.FindAllStringSubmatch(text, -1) {
		name, _, _ := strings.Cut(mark[2], "|")
		if t, ok := systems.Of(s).Term(name); ok && !slices.Contains(all, t) {
			all = append(all, t)
		}
	}
	return all
}
