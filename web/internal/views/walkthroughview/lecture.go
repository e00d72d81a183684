package walkthroughview

import (
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/diagram"
	"interleave/engine/teach/walkthrough"
)

// In a lecture, the walkthrough of a shownChapter has only the chapters of one bug, or one chapter of the lecture's
// own. Back, Next and the progress bar follow the lecture's stops instead.

// stop returns the chapter's stop in its lecture. Outside a lecture it is the zero Stop.
func (l shownChapter) stop() walkthrough.Stop {
	if l.lecture == nil {
		return walkthrough.Stop{}
	}
	return l.lecture.Stops[l.position]
}

// beginsBug reports whether a lecture turns to another bug with this chapter.
func (l shownChapter) beginsBug() bool { return l.stop().Bug > 0 && l.index == 0 }

// bugLabel returns words such as "Bug 2 of 3 · HDDS-17579".
func bugLabel(lecture *walkthrough.Lecture, bug int) string {
	return fmt.Sprintf("Bug %d of %d · %s", bug, len(lecture.Bugs), lecture.Bugs[bug-1].Issue)
}

// groupedStops returns the stops of a lecture in groups: those of each bug, and its own chapters between them.
func groupedStops(lecture *walkthrough.Lecture) (groups [][]walkthrough.Stop) {
	from := 0
	for i, s := range lecture.Stops {
		if i+1 == len(lecture.Stops) || lecture.Stops[i+1].Bug != s.Bug {
			groups = append(groups, lecture.Stops[from:i+1])
			from = i + 1
		}
	}
	return groups
}

// dotClasses returns the classes that the dot with index i has in the progress bar of a lecture.
func (l shownChapter) dotClasses(i int) map[string]bool {
	if l.lecture == nil {
		return nil
	}
	stops := l.lecture.Stops
	return map[string]bool{"own": stops[i].Bug == 0, "begins": i > 0 && stops[i].Bug != stops[i-1].Bug}
}

// previousChapter returns where Back leads. ok is false in the first chapter.
func (l shownChapter) previousChapter() (at address.Chapter, ok bool) {
	if l.lecture != nil {
		return l.lecture.Stops[max(0, l.position-1)].At, l.position > 0
	}
	return l.chapterAddress(l.whole.Chapters[max(0, l.index-1)]), l.index > 0
}

// nextChapter returns the chapter to which Next leads. ok is false where the walkthrough or the lecture ends.
func (l shownChapter) nextChapter() (at address.Chapter, ok bool) {
	if l.lecture != nil && l.position+1 < len(l.lecture.Stops) {
		return l.lecture.Stops[l.position+1].At, true
	}
	if l.lecture != nil || l.isFinalChapter() {
		return at, false
	}
	return l.chapterAddress(l.whole.Chapters[l.index+1]), true
}

// firstChapter returns the beginning of the lecture, or else of the walkthrough.
func (l shownChapter) firstChapter() address.Chapter {
	if l.lecture != nil {
		return l.lecture.Stops[0].At
	}
	return l.chapterAddress(l.whole.Chapters[0])
}

// isInWalkthrough reports whether the chapter's walkthrough has an address. In a lecture, the next chapter may be
// in another one, even with the same name.
func (l shownChapter) isInWalkthrough(at address.Chapter) bool {
	i, _ := walkthrough.Find(l.whole.Abouts(), at)
	return i >= 0 && at.Scenario == l.at.Scenario
}

// anchor returns the ID of the chapter in a handout.
func (l shownChapter) anchor() string {
	if l.lecture != nil {
		return l.at.Scenario.ID + "-" + l.Name
	}
	return l.Name
}

// kindLabel returns what a primer or a lecture shows in place of an issue key, or "" for the walkthrough of a report.
func kindLabel(w *walkthrough.Walkthrough) string {
	switch {
	case w.IsPrimer:
		return "Primer"
	case w.IsLecture:
		return "Lecture"
	}
	return ""
}

// drawsRun reports whether the chapter draws a run of its scenario, and not the map or several bugs.
func (l shownChapter) drawsRun() bool { return !l.Overview && l.Panels == nil }

// panelDiagram renders the diagram of the panel with index i. While the chapter's question is open, it lacks the signs
// that compare its replicas, which would give the answer away.
func (l shownChapter) panelDiagram(i int) templ.Component {
	panel := l.Panels[i]
	part := panel.Failure
	if l.isTurnDone() {
		part = panel.Waited
	}
	taught := l.newShownChapter(panel.Of, panel.At)
	taught.at.Answer = address.Revealed
	at := part.At
	st := diagram.New(at.Scenario, analysis.ReplayWith(l.Replays.Replay, at).Trace, at.Step, at.Step)
	diagram.NewAnnotator(analysis.Analyze(l.Replays.Known(), at)).Annotate(st, at.Step)
	st = st.Cut(taught.onlyDrawnParts)
	o := diagram.Options{
		ID: fmt.Sprintf("%s-bug%d-", l.Name, i), Label: at.Scenario.Title,
		Compact: true, OmitsSigns: l.isTurnPending(), Blank: part.IsBlank, BlankMark: part.IsBlankMark,
	}
	return st.Render(o)
}
