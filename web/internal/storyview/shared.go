package storyview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/notes"
	"interleave/engine/stage"
	"interleave/engine/walk"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/setupwords"
	"interleave/web/internal/stepview"
)

// maxWay is the number of steps that play before a note. A recorded run can have thousands between two.
const maxWay = 100

func (l lesson) isShared() bool { return l.at.Text != "" }

// sharedWay returns the steps from the note before, or from where its run has parted from this one.
func (l lesson) sharedWay() way {
	to := l.Shown.At
	w := way{from: max(0, to.Step-maxWay), to: to.Step, isOptional: l.i == 0}
	if l.i > 0 {
		before := l.version.Chapters[l.i-1].Shown.At
		w.from = max(w.from, notes.SharedSteps(before, to))
		w.showsStart = before.Setup != to.Setup || before.Step != w.from
	}
	return w
}

// optional returns an attribute, unless its value is empty.
func optional(name, value string) templ.Attributes {
	if value == "" {
		return nil
	}
	return templ.Attributes{name: value}
}

// sharedPage is the page of a note. It has the packed notes in its form, and not in each link.
type sharedPage struct {
	Page
	stop    notes.Stop
	verdict stepview.Verdict
	jump    string // how the note leaves the run of the one before

	hasLongNote bool // some note of the link would push the stage out of sight
}

func (v View) sharedChapter(c resolvedChapter, link func(string) string, short page.ShortForm) sharedPage {
	i, _ := walk.Find(c.whole.Abouts(), c.at)
	stop := c.stops[i]
	drawn := stage.New(c.at.Scenario, v.Replays.Replay(stop.State.Setup, stop.State.Schedule), stop.State.Step, stop.State.Step)
	c.whole.Chapters[i].Shown = walk.NewPart(stop.State, "", stop.Cells(drawn.Scene)...)

	p := sharedPage{Page: v.Chapter(c.whole, c.at, link, short), stop: stop}
	step := stepview.NewRun(v.Places, v.Replays, p.lesson.state(), v.OnFailure).Page("", short)
	p.verdict, p.Notices, p.Sheets, p.Heading = step.Headline.Verdict, step.Notices, step.Sheets, step.Heading
	p.Report = places.Report(v.Places, stop.State.Setup, "", map[page.Section]string{page.SectionStep: p.Stepping}) // it is not the report's walkthrough
	if stop.Problem != "" {
		p.Notices = append(p.Notices, page.Notice{Text: stop.Problem})
	}
	if p.hasLongNote = slices.ContainsFunc(c.stops, isLong); i > 0 {
		p.jump = stop.Jump(c.stops[i-1], setupwords.Whole)
		p.Say = strings.TrimSpace(p.Say + " " + p.jump)
	}
	p.Share.What = fmt.Sprintf("All notes, beginning at number %d", i+1)
	p.Title = fmt.Sprintf("%s · a reader’s note on %s · Interleave", stop.PlainTitle(), p.Issue)
	p.Summary = notes.Credit + " " + strings.Join(strings.Fields(stop.PlainTitle()+": "+stop.Text), " ")
	return p
}

// isLong reports whether a note needs more lines than there are above the stage.
func isLong(stop notes.Stop) bool {
	const mostLines, lineLength = 4, 70
	lines := 0
	for line := range strings.Lines(stop.Text) {
		lines += 1 + len(line)/lineLength
	}
	return lines > mostLines
}

// legend explains the stage.
func (p sharedPage) legend() templ.Component {
	if p.lesson.at.Scenario.FromFile() {
		return stage.TreeLegend(false)
	}
	return p.stage.UsedLegend(p.lesson.stageOptions(p.stage, ""))
}

// wayBack returns the chapter to which a step page leads back. Its links have no room for notes,
// so static/walks.js keeps the way back to those.
func (l lesson) wayBack() address.Chapter {
	if l.isShared() {
		return address.Chapter{}
	}
	return l.at.Plain()
}
