package storyview

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/walk"
)

// Before trying the cells of an experiment, a reader may mark those that they expect to fail. The marks are part of
// the address. In a class they are the reader's vote instead: see static/marks.js.

// maxMarkedInClass is the number of cells whose marks fit into one vote, which has a bit for each cell. If a grid
// has more open cells, a class votes on each cell separately.
const maxMarkedInClass = 6

// openTrials returns the keys of the cells that are new in the chapter's experiment.
func (l lessonChapter) openTrials() (keys []string) {
	for i := 0; l.Experiment != nil && i < len(l.Experiment.Trials); i++ {
		if t := l.Experiment.Trials[i]; !t.IsKnown {
			keys = append(keys, t.Key)
		}
	}
	return keys
}

func (l lessonChapter) votesOnEachCell() bool { return len(l.openTrials()) > maxMarkedInClass }

func (l lessonChapter) isMarked(key string) bool {
	return slices.Contains(strings.Split(l.at.Marks, "."), key)
}

// marksWhere returns the value of [address.Chapter.Marks] for the open cells that isMarked selects.
func (l lessonChapter) marksWhere(isMarked func(key string) bool) string {
	return strings.Join(slices.DeleteFunc(l.openTrials(), func(key string) bool { return !isMarked(key) }), ".")
}

// markAttrs returns the attributes of the link that sets or clears the mark of a cell. It leads nowhere while the
// page shows that cell.
func (l lessonChapter) markAttrs(t *walk.Trial) templ.Attributes {
	a := templ.Attributes{"data-marked": l.isMarked(t.Key), "data-name": l.trialName(t)}
	if t != l.shownTrial() {
		at := l.addressAfterPlayback()
		at.Marks = l.marksWhere(func(key string) bool { return l.isMarked(key) != (key == t.Key) })
		a["href"] = l.addressURL(at)
	}
	return a
}
