package walkthrough

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/claim"
	"interleave/engine/story"
)

// walkthroughFile names the story that is a scenario's walkthrough.
const walkthroughFile = "walk"

// Walkthrough is the walkthrough of a scenario.
type Walkthrough struct {
	Title    string
	Chapters []Chapter
	IsPrimer bool
	// IsLecture says that this is a chapter of a lecture's own, which shows no single run.
	IsLecture bool
	// IsExplicit says that only what the author has chosen is outlined, or points at the diagram.
	IsExplicit bool
}

// A Chapter is a state of the model with its narration. If it waits for the reader, it also has the
// state before that. With both a question and a move, the reader first guesses and then moves.
type Chapter struct {
	About
	N      int // from 1
	Title  string
	Claims []claim.Claim // that it shows
	Ask    *Question     // nil: it asks nothing
	Move   *Move         // nil: the reader makes none
	Before NarratedState // what stands beside the question or the move; empty without them
	Shown  NarratedState

	Takeaway Takeaway
	Versus   *Versus // nil: it draws one run
	Panels   []Panel // what a lecture's own chapter draws, unless that is the map
	// Experiment is nil if the chapter has none. Otherwise Before is where its runs begin, and Shown its point.
	Experiment *Experiment
}

// Waits reports whether the chapter has a question, a move or an experiment.
func (c Chapter) Waits() bool { return c.Ask != nil || c.Move != nil || c.Experiment != nil }

// Asks reports whether the reader predicts something: the answer to a question, which of two orders fails, or the
// result of a cell in an experiment.
func (c Chapter) Asks() bool { return c.Ask != nil || c.Move.Rival() != nil || c.Experiment != nil }

// First returns the part that a reader sees first.
func (c Chapter) First() NarratedState {
	if c.Waits() {
		return c.Before
	}
	return c.Shown
}

// A Question asks the reader to predict a result before the model shows it.
type Question struct {
	Text    string   // Markdown with marks, filled in by Chapter.Before
	Choices []Choice // in the order of the file, one of them right
	Cells   []string // keys of the cells that it asks about; none for other questions
}

// A Choice is one of the answers that a question offers. The model decides whether it is right.
type Choice struct {
	Key   string // names it in an address, whatever its place in the list
	Text  string
	Right bool
	Why   string          // why it is wrong: a sentence with marks, filled in by Chapter.Shown
	Where string          // another run in which it would be right, such as "with the setup patched"; or ""
	At    address.Address // the state that shows it, where there is one
}

// Choose finds a choice by its key.
func (q *Question) Choose(key string) (Choice, bool) {
	for _, c := range q.Choices {
		if c.Key == key {
			return c, true
		}
	}
	return Choice{}, false
}

// Answer returns the right choice.
func (q *Question) Answer() Choice {
	for _, c := range q.Choices {
		if c.Right {
			return c
		}
	}
	return Choice{} // Read makes no such question
}

// Has reports whether a scenario has a walkthrough.
func Has(s *engine.Scenario) bool { return hasStory(s, walkthroughFile) }

func hasStory(s *engine.Scenario, file string) bool {
	if s.Stories == nil {
		return false
	}
	_, err := fs.Stat(s.Stories, file+".txt")
	return err == nil
}

// Contents lists the chapters of a walkthrough as they are written, without playing them.
type Contents struct {
	Title     string
	Chapters  []string // their titles
	Abouts    []About  // their names and flags
	Questions int
	Place     int    // in the course, from 1; 0: it declares none
	Topic     string // what a lecturer looks for, such as "linearizability"; empty: it declares none
	Minutes   []int  // that a speaker needs for each chapter
}

// Open reads the contents of the walkthrough of a scenario.
func Open(s *engine.Scenario) (Contents, error) { return readContents(s, walkthroughFile) }

func readContents(s *engine.Scenario, file string) (Contents, error) {
	r, title, err := parseStoryFile(s, file)
	if err != nil {
		return Contents{}, err
	}
	c := Contents{Title: title}
	for from := 0; from < len(r.blocks); from = r.nextChapterStart(from) {
		title, about, err := r.readChapterHeader(from)
		if err != nil {
			return c, err
		}
		c.Chapters = append(c.Chapters, title)
		c.Abouts = append(c.Abouts, about)
		c.Minutes = append(c.Minutes, speakingMinutes(r.blocks[from:r.nextChapterStart(from)]))
	}
	for _, b := range r.blocks {
		if asks(b) {
			c.Questions++
		}
	}
	c.Place, c.Topic, err = r.readCourseLine()
	return c, err
}

// asks reports whether a block has a question, two orders or an experiment.
func asks(b story.Block) bool {
	return b.Ask != "" || offersRivalOrder(b) || strings.Contains(b.Text, experimentMark)
}

// The time that a speaker needs for a chapter.
const (
	minutesToTell = 1
	minutesToMove = 2
	minutesToAsk  = 4
)

// speakingMinutes returns the time that a speaker needs for the blocks of a chapter.
func speakingMinutes(chapter []story.Block) int {
	hasMove := func(b story.Block) bool { return strings.Contains("\n"+b.Text, "\n"+movePrefix) }
	switch {
	case slices.ContainsFunc(chapter, asks):
		return minutesToAsk
	case slices.ContainsFunc(chapter, hasMove):
		return minutesToMove
	}
	return minutesToTell
}

// parseStoryFile reads the file of a walkthrough. Its errors, and those of Read, begin with the
// name of the file and the line.
func parseStoryFile(s *engine.Scenario, file string) (r reader, title string, err error) {
	if s.Stories == nil {
		return r, "", fmt.Errorf("walkthrough of %s: %w", s.ID, fs.ErrNotExist)
	}
	text, err := fs.ReadFile(s.Stories, file+".txt")
	if err != nil {
		return r, "", fmt.Errorf("walkthrough of %s: %w", s.ID, err)
	}
	story, err := story.Parse(file, string(text))
	if err != nil {
		return r, "", err
	}
	return reader{scenario: s, story: story, lines: strings.Split(string(text), "\n"), blocks: story.Blocks}, story.Title, nil
}

// Read plays the walkthrough of a scenario and computes what its questions
// offer. That takes some hundred replays: a server does it once. The error has a line for each mistake.
func Read(s *engine.Scenario) (*Walkthrough, error) { return readAndPlay(s, walkthroughFile) }

func readAndPlay(s *engine.Scenario, file string) (*Walkthrough, error) {
	r, title, err := parseStoryFile(s, file)
	if err != nil {
		return nil, err
	}
	if _, _, err := r.readCourseLine(); err != nil {
		return nil, err
	}
	r.scenes, err = s.Play(r.story) // the chapters before a command that fails are still read
	w := &Walkthrough{Title: title, IsPrimer: file == primerFile, IsExplicit: slices.ContainsFunc(r.lines, isOutlineLine)}
	var mistakes []error
	hasFaultyExperiment := false
	for from, to := 0, r.nextChapterStart(0); from < to && to <= len(r.scenes); from, to = to, r.nextChapterStart(to) {
		c, err := r.readChapter(from, to)
		if err == nil {
			c.Versus, err = r.readVersus(c.Shown, from, to)
		}
		if err == nil {
			// A later experiment may continue a faulty one, and would then be blamed for its missing rows and columns.
			if fault := r.readExperiment(&c, w.Chapters, from, to); fault != nil && !hasFaultyExperiment {
				err = fault
				hasFaultyExperiment = true
			}
		}
		c.N = len(w.Chapters) + 1
		w.Chapters = append(w.Chapters, c)
		if err != nil {
			mistakes = append(mistakes, err)
		} else if err := checkLastChapterIsUnique(w.Chapters); err != nil {
			mistakes = append(mistakes, r.errorAtLine(from, to, heading, err))
		}
	}
	if err := errors.Join(append(mistakes, err)...); err != nil {
		return nil, err
	}
	w.hideUntilIntroduced()
	w.keepArrangements()
	return w, nil
}
