package storyview

import (
	"maps"

	"github.com/a-h/templ"

	"interleave/engine/walk"
)

// Before trying the cells of an experiment, a reader may mark those that they expect to fail. The marks are part of
// the address. In a class they are the reader's vote instead: see static/js/teach/marks.js.

// maxMarkedInClass is the number of cells whose marks fit into one vote, which has a bit for each cell. If a grid
// has more open cells, a class votes on each cell separately.
const maxMarkedInClass = 6

// noFailure is the value of marks with which a reader expects no cell to fail. It is too short for the key of a cell.
const noFailure = "none"

// offersMarks reports whether the grid has marks. A link with a guess asks about its one cell instead.
func (l lessonChapter) offersMarks() bool { return l.at.Guess == "" }

func (l lessonChapter) votesOnEachCell() bool {
	return !l.offersMarks() || len(l.openTrials()) > maxMarkedInClass
}

func (l lessonChapter) isMarked(key string) bool { return lists(l.at.Marks, key) }

// isJudged reports whether the reader had made a prediction when they learned the result of a cell.
func (l lessonChapter) isJudged(t *walk.Trial) bool {
	if !l.showsResultOf(t) || lists(l.at.Seen, t.Key) {
		return false
	}
	return l.at.Marks != "" || lists(l.at.Tried, t.Key)
}

// judgement returns what the grid says of a prediction, beside the result of its cell.
func judgement(t *walk.Trial, isMarked bool) (words string, isRight bool) {
	switch {
	case isMarked == fails(t):
		return "As you expected", true
	case isMarked:
		return "You expected it to fail", false
	}
	return "You expected it to pass", false
}

// markAttrs returns the attributes of the link that sets or clears the mark of a cell. It leads nowhere once the
// cell is being tried.
func (l lessonChapter) markAttrs(t *walk.Trial) templ.Attributes {
	a := templ.Attributes{
		"data-marked": l.isMarked(t.Key),
		"data-name":   l.trialName(t),
		"data-tried":  l.showsResultOf(t),
		"data-judged": l.isJudged(t),
	}
	if l.showsResultOf(t) || t == l.shownTrial() {
		return a
	}
	if l.shownTrial() == nil {
		l.at = l.addressAfterPlayback() // the steps that lead up to the experiment can be skipped, but not those of a cell
	}
	at := l.withProgress() // the new mark comes too late for a cell whose result is shown
	at.Marks = l.listCells(func(key string) bool { return l.isMarked(key) != (key == t.Key) })
	a["href"] = l.addressURL(at)
	l.at = at
	if at.Way {
		maps.Copy(a, l.playbackAttrs(at.Step)) // the cell plays on
	}
	return a
}

// noFailureAttrs returns the attributes of the link "None of them", which can be chosen until a cell is tried.
func (l lessonChapter) noFailureAttrs() templ.Attributes {
	a := templ.Attributes{"data-marked": l.at.Marks == noFailure, "data-name": "None of them"}
	if !l.isUntouched() {
		return a
	}
	at := l.addressAfterPlayback()
	at.Marks = noFailure
	if l.at.Marks == noFailure {
		at.Marks = ""
	}
	a["href"] = l.addressURL(at)
	return a
}
