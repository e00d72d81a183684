package walkthroughview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/engine/teach/notes"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
	"interleave/web/internal/steprun"
	"interleave/web/internal/urls"
	"interleave/web/internal/views/notesview"
	"interleave/web/internal/views/stepview"
	"interleave/web/internal/views/stepview/headline"
)

// maxPlaybackSteps limits the steps that play before a reader's note. A recorded run can have
// thousands between two notes.
const maxPlaybackSteps = 100

// isReaderNote reports whether the chapter is one of a reader's notes, which the link carries.
func (ch shownChapter) isReaderNote() bool { return ch.addr.Text != "" }

// isNoted reports whether a reader's note points at a place of a node.
func (ch shownChapter) isNoted(n scene.Node, p scene.Place) bool {
	return slices.ContainsFunc(ch.notedPlaces, func(noted notes.Place) bool { return noted.Node == n.Key && noted.Key == p.ID() })
}

// notePlayback returns the steps that play before a reader's note: from the previous note, or from
// where the runs of the two diverge.
func (ch shownChapter) notePlayback() playback {
	to := ch.Shown.Address
	w := playback{from: max(0, to.Step-maxPlaybackSteps), to: to.Step, isOptional: ch.index == 0}
	if ch.index > 0 {
		before := ch.whole.Chapters[ch.index-1].Shown.Address
		w.from = max(w.from, notes.SharedSteps(before, to))
		w.showsStart = before.Setup != to.Setup || before.Step != w.from
	}
	return w
}

// attrIfNotEmpty returns an attribute, unless its value is empty.
func attrIfNotEmpty(name, value string) templ.Attributes {
	if value == "" {
		return nil
	}
	return templ.Attributes{name: value}
}

// notePage is the page of a reader's note. The packed text of all notes is long, so the page has it once, in its
// form, instead of in each link.
type notePage struct {
	Page
	stop    notes.Stop
	verdict headline.Line
	jump    string // says how the note's run differs from that of the previous note

}

func (v View) buildNotePage(c resolvedChapter, link func(string) string, short page.ShortForm) notePage {
	i, _ := walkthrough.Find(c.whole.Abouts(), c.at)
	stop := c.stops[i]
	drawn := diagram.New(c.at.Scenario, v.Replays.Replay(stop.State.Setup, stop.State.Schedule), stop.State.Step, stop.State.Step)
	c.whole.Chapters[i].Shown = walkthrough.NewPart(stop.State, "", stop.Cells(drawn.Scene)...)

	p := notePage{Page: v.chapter(c.whole, c.at, link, short), stop: stop}
	p.chapter.notedPlaces = stop.PlacesIn(drawn.Scene)
	step := stepview.NewPage(steprun.New(v.URLs, v.Replays, p.chapter.shownState(), v.OnPanic), "", short)
	p.verdict = step.Headline.State()
	p.Notices = step.Notices
	p.Sheets = step.Sheets
	p.Heading = step.Heading
	// The section is empty, because a reader's notes are not the report's walkthrough.
	p.Report = urls.Report(v.URLs, stop.State.Setup, "", map[page.Section]string{page.SectionStep: p.Stepping})
	if stop.Problem != "" {
		p.Notices = append(p.Notices, page.Notice{Text: stop.Problem})
	}
	if i > 0 {
		p.jump = stop.Jump(c.stops[i-1], setupwords.Whole)
		p.Say = strings.TrimSpace(p.Say + " " + p.jump)
	}
	p.Share.What = fmt.Sprintf("All notes, beginning at number %d", i+1)
	p.Share.OfNotes = true
	p.Share.Save = v.URLs.Path(notesview.DraftPath(c.at.Scenario) + "/export")
	p.Share.Formats = nil
	for _, f := range export.NoteFormats(c.at.Scenario) {
		p.Share.Formats = append(p.Share.Formats, page.Option{Value: f.Name, Label: f.Title})
	}
	p.Title = fmt.Sprintf("%s · a reader’s note on %s · Interleave", stop.PlainTitle(), p.Issue)
	p.Summary = notes.Credit + " " + strings.Join(strings.Fields(stop.PlainTitle()+": "+stop.Text), " ")
	return p
}

// diagramLegend returns the legend of the marks on the diagram.
func (p notePage) diagramLegend() templ.Component {
	if p.chapter.addr.Scenario.FromFile() {
		return diagram.TreeLegend(false)
	}
	return p.diagram.UsedLegend(p.chapter.diagramOptions(p.diagram, ""))
}

// returnAddress returns the chapter to which a step page leads back. It is empty for a reader's
// note: links have no room for notes, so static/js/teach/walks.js remembers that address.
func (ch shownChapter) returnAddress() address.Chapter {
	if ch.isReaderNote() {
		return address.Chapter{}
	}
	return ch.addr.Plain()
}
