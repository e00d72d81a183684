package walkthroughview

import (
	"slices"
	"strings"

	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
)

// The address of an experiment lists the cells that have been tried. So a reload, a page without scripts and a
// student who joins a class late all get the same grid, and the plain address of a chapter always has an empty one.
// The cell that the page shows need not be listed yet: the links that lead away from it add it.

// lists reports whether cells, a list of keys joined by "." such as [address.Chapter.Tried], contains key.
func lists(cells, key string) bool { return slices.Contains(strings.Split(cells, "."), key) }

// openTrials returns the keys of the experiment's open cells: those whose results no earlier chapter has shown.
func (ch shownChapter) openTrials() (keys []string) {
	for i := 0; ch.Experiment != nil && i < len(ch.Experiment.Trials); i++ {
		if t := ch.Experiment.Trials[i]; !t.IsKnown {
			keys = append(keys, t.Key)
		}
	}
	return keys
}

// listCells returns the keys of the open cells that isWanted selects, joined by ".".
func (ch shownChapter) listCells(isWanted func(key string) bool) string {
	return strings.Join(slices.DeleteFunc(ch.openTrials(), func(key string) bool { return !isWanted(key) }), ".")
}

// withKnownCells returns the chapter's address with its lists of cells cleaned up. Each list keeps only open
// cells, without duplicates and in the order of the grid.
func (ch shownChapter) withKnownCells() address.Chapter {
	at := ch.addr
	at.Seen = ch.listCells(func(key string) bool { return lists(ch.addr.Seen, key) })
	at.Tried = ch.listCells(func(key string) bool { return lists(ch.addr.Tried, key) && !lists(ch.addr.Seen, key) })
	if at.Marks != noFailure || ch.Experiment == nil {
		at.Marks = ch.listCells(ch.isMarked)
	}
	if ch.addr.Guess != "" {
		at.Marks = "" // a page predicts either one cell by a guess, or all cells by marks
	}
	return at
}

// isListed reports whether the address lists a cell as tried, with or without a prediction.
func (ch shownChapter) isListed(key string) bool {
	return lists(ch.addr.Tried, key) || lists(ch.addr.Seen, key)
}

// isTried reports whether the reader has seen the end of a cell's run.
func (ch shownChapter) isTried(t *walkthrough.Trial) bool {
	return ch.isListed(t.Key) || t == ch.restingTrial()
}

// isUntouched reports whether the reader has yet to try the first cell.
func (ch shownChapter) isUntouched() bool {
	return ch.addr.Tried == "" && ch.addr.Seen == "" && ch.shownTrial() == nil
}

// isBetweenResults reports whether a cell plays after the reader has seen a result. The introduction then stays the
// small premise that it was beside that result.
func (ch shownChapter) isBetweenResults() bool {
	return ch.Experiment != nil && ch.isPlayingChoice() && (ch.addr.Tried != "" || ch.addr.Seen != "")
}

// nextPoint returns the first cell that the author wants every reader to see (IsPoint) and that this reader has
// not tried, or nil.
func (ch shownChapter) nextPoint() *walkthrough.Trial {
	for i := 0; ch.Experiment != nil && i < len(ch.Experiment.Trials); i++ {
		if t := &ch.Experiment.Trials[i]; t.IsPoint && !ch.isTried(t) {
			return t
		}
	}
	return nil
}

// showsResultOf reports whether the grid shows how a cell ends. Once the reader has tried all cells that the
// author wants them to see, the grid also shows the remaining results, except for a cell on which a class is still
// voting.
func (ch shownChapter) showsResultOf(t *walkthrough.Trial) bool {
	if t.IsKnown || ch.isTried(t) {
		return true
	}
	return ch.nextPoint() == nil && t != ch.votedTrial()
}

// withProgress returns the chapter's address, with the cell that has just played added to Tried, or to Seen if the
// reader has made no prediction.
func (ch shownChapter) withProgress() address.Chapter {
	t := ch.restingTrial()
	at := ch.addr
	if t == nil || ch.isListed(t.Key) {
		return at
	}
	list := &at.Seen
	if at.Marks != "" {
		list = &at.Tried
	}
	*list = ch.listCells(func(key string) bool { return key == t.Key || lists(*list, key) })
	return at
}

// withoutProgress returns an address for somebody who has neither marked nor tried any cell.
func withoutProgress(at address.Chapter) address.Chapter {
	at.Marks = ""
	at.Tried = ""
	at.Seen = ""
	return at
}
