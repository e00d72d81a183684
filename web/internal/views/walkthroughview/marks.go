package walkthroughview

import (
	"maps"

	"github.com/a-h/templ"

	"interleave/engine/teach/walkthrough"
)

// Before trying the cells of an experiment, a reader may mark those that they expect to fail. The marks are part of
// the address. In a class they are the reader's vote instead: see static/js/teach/marks.js.

// maxMarkedInClass is the number of cells whose marks fit into one vote, which has a bit for each cell. If a grid
// has more open cells, a class votes on each cell separately.
const maxMarkedInClass = 6

// noFailure is the value of an address's Marks when the reader expects no cell to fail. It cannot be mistaken for
// the key of a cell, which is longer.
const noFailure = "none"

// offersMarks reports whether the reader can mark cells. They cannot if the address has a guess, because the page
// then asks about that one cell.
func (ch shownChapter) offersMarks() bool { return ch.addr.Guess == "" }

func (ch shownChapter) votesOnEachCell() bool {
	return !ch.offersMarks() || len(ch.openTrials()) > maxMarkedInClass
}

// awaitsMarks reports whether the chapter asks the reader which cells of its experiment fail.
func (ch shownChapter) awaitsMarks() bool {
	return ch.Experiment != nil && ch.votedTrial() == nil && ch.isUntouched()
}

func (ch shownChapter) isMarked(key string) bool { return lists(ch.addr.Marks, key) }

// isJudged reports whether the grid says if the reader was right about a cell. It does if the result is shown, and
// the reader had made a prediction before they saw it.
func (ch shownChapter) isJudged(t *walkthrough.Trial) bool {
	if !ch.showsResultOf(t) || lists(ch.addr.Seen, t.Key) {
		return false
	}
	return ch.addr.Marks != "" || lists(ch.addr.Tried, t.Key)
}

// judgement returns what the grid says of a prediction, beside the result of its cell.
func judgement(t *walkthrough.Trial, isMarked bool) (words string, isRight bool) {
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
func (ch shownChapter) markAttrs(t *walkthrough.Trial) templ.Attributes {
	a := templ.Attributes{
		"data-marked": ch.isMarked(t.Key),
		"data-name":   ch.trialName(t),
		"data-tried":  ch.showsResultOf(t),
		"data-judged": ch.isJudged(t),
	}
	if ch.showsResultOf(t) || t == ch.shownTrial() {
		return a
	}
	if ch.shownTrial() == nil {
		// Marking skips the steps that lead up to the experiment. It does not skip the steps of a cell that is
		// playing.
		ch.addr = ch.addressAfterPlayback()
	}
	at := ch.withProgress() // records the cell shown as tried, so that the new mark is no prediction for it
	at.Marks = ch.listCells(func(key string) bool { return ch.isMarked(key) != (key == t.Key) })
	a["href"] = ch.addressURL(at)
	ch.addr = at
	if at.HasStep {
		maps.Copy(a, ch.playbackAttrs(at.Step)) // the cell that is playing continues after the click
	}
	return a
}

// noFailureAttrs returns the attributes of the link "None of them", which can be chosen until a cell is tried.
func (ch shownChapter) noFailureAttrs() templ.Attributes {
	a := templ.Attributes{"data-marked": ch.addr.Marks == noFailure, "data-name": "None of them"}
	if !ch.isUntouched() {
		return a
	}
	at := ch.addressAfterPlayback()
	at.Marks = noFailure
	if ch.addr.Marks == noFailure {
		at.Marks = ""
	}
	a["href"] = ch.addressURL(at)
	return a
}
