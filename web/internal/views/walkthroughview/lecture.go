package walkthroughview

import (
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/claim"
	"interleave/engine/render/diagram"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
	"interleave/web/internal/urls"
)

// In a lecture, the walkthrough of a shownChapter has only the chapters of one bug, or one chapter of the lecture's
// own. Back, Next and the progress bar follow the lecture's stops instead.

// stop returns the chapter's stop in its lecture. Outside a lecture it is the zero Stop.
func (ch shownChapter) stop() walkthrough.Stop {
	if ch.lecture == nil {
		return walkthrough.Stop{}
	}
	return ch.lecture.Stops[ch.position]
}

// beginsBug reports whether a lecture turns to another bug with this chapter.
func (ch shownChapter) beginsBug() bool { return ch.stop().Bug > 0 && ch.index == 0 }

// linkToLeftLecture returns the link from a primer to the lecture that has led there. Only the first chapter of a lecture
// offers the primer.
func (ch shownChapter) linkToLeftLecture() (link page.NavLink, ok bool) {
	if ch.leftLecture == nil {
		return link, false
	}
	return urls.LectureLink(ch.URLs, ch.leftLecture.Stops[0].At), true
}

// claimURL returns the URL of a claim on the report page. From a lecture, that page leads back to the chapter.
func (ch shownChapter) claimURL(s *engine.Scenario, c claim.Claim) string {
	link := ch.URLs.Claim(s, c)
	if ch.lecture == nil || ch.isPrinted || s != ch.addr.Scenario {
		return link
	}
	state := ch.First().Address.From(ch.stop().At)
	report, anchor, _ := strings.Cut(link, "#")
	return page.Return{Href: ch.URLs.Href(state), Query: state.Query()}.Carry(report) + "#" + anchor
}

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
func (ch shownChapter) dotClasses(i int) map[string]bool {
	if ch.lecture == nil {
		return nil
	}
	stops := ch.lecture.Stops
	return map[string]bool{"own": stops[i].Bug == 0, "begins": i > 0 && stops[i].Bug != stops[i-1].Bug}
}

// previousChapter returns where Back leads. ok is false in the first chapter, unless a lecture has led there.
func (ch shownChapter) previousChapter() (at address.Chapter, ok bool) {
	if ch.leftLecture != nil && ch.index == 0 {
		return ch.leftLecture.Stops[0].At, true
	}
	if ch.lecture != nil {
		return ch.lecture.Stops[max(0, ch.position-1)].At, ch.position > 0
	}
	return ch.chapterAddress(ch.whole.Chapters[max(0, ch.index-1)]), ch.index > 0
}

// nextChapter returns the chapter to which Next leads. ok is false where the walkthrough or the lecture ends.
func (ch shownChapter) nextChapter() (at address.Chapter, ok bool) {
	if ch.lecture != nil && ch.position+1 < len(ch.lecture.Stops) {
		return ch.lecture.Stops[ch.position+1].At, true
	}
	if ch.lecture != nil || ch.isFinalChapter() {
		return at, false
	}
	return ch.chapterAddress(ch.whole.Chapters[ch.index+1]), true
}

// firstChapter returns the beginning of the lecture, or else of the walkthrough.
func (ch shownChapter) firstChapter() address.Chapter {
	if ch.lecture != nil {
		return ch.lecture.Stops[0].At
	}
	return ch.chapterAddress(ch.whole.Chapters[0])
}

// isInWalkthrough reports whether the chapter's walkthrough has an address. In a lecture, the next chapter may be
// in another one, even with the same name.
func (ch shownChapter) isInWalkthrough(at address.Chapter) bool {
	i, _ := walkthrough.Find(ch.whole.Abouts(), at)
	return i >= 0 && at.Scenario == ch.addr.Scenario
}

// anchor returns the ID of the chapter in a handout.
func (ch shownChapter) anchor() string {
	if ch.lecture != nil {
		return ch.addr.Scenario.ID + "-" + ch.Name
	}
	return ch.Name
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
func (ch shownChapter) drawsRun() bool { return !ch.Overview && ch.Panels == nil }

// panelDiagram renders the diagram of the panel with index i. While the chapter's question is open, it lacks the signs
// that compare its replicas, which would give the answer away.
func (ch shownChapter) panelDiagram(i int) templ.Component {
	panel := ch.Panels[i]
	narrated := panel.Failure
	if ch.isTurnDone() {
		narrated = panel.Waited
	}
	taught := ch.newShownChapter(panel.Of, panel.At)
	taught.addr.Answer = address.Revealed
	at := narrated.Address
	st := diagram.New(at.Scenario, analysis.ReplayWith(ch.Replays.Replay, at).Trace, at.Step, at.Step)
	diagram.NewAnnotator(analysis.Analyze(ch.Replays.CachedOnly(), at)).Annotate(st, at.Step)
	st = st.Cut(taught.onlyDrawnParts)
	o := diagram.Options{
		ID: fmt.Sprintf("%s-bug%d-", ch.Name, i), Label: at.Scenario.Title,
		Compact: true, OmitsSigns: ch.isTurnPending(), Blank: narrated.IsBlank, BlankMark: narrated.IsBlankMark,
	}
	return st.Render(o)
}
