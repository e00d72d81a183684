// Package walkthroughview serves the pages of a walkthrough: its chapters, a worksheet to print, and a speaker's notes.
//
// A chapter is a text above the diagram of the system. Most chapters wait for the reader's
// turn, which is one of these:
//
//   - A question, with a choice of answers.
//   - A move: the reader takes an event, or flips patch switches. Another choice than the intended one is a
//     detour. If the move is one of two orders of events, the order that does not fail is its rival.
//   - An experiment: a grid of runs to try. Each cell of the grid is a trial.
//
// A chapter can have both a question and a move. The reader's choice is then a guess until the move is made.
// The address of a chapter holds all that the reader has done in it. Begin with [View.chapter].
package walkthroughview

import (
	"cmp"
	"fmt"
	"strings"
	"sync"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/render/diagram"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
	"interleave/web/internal/replays"
	"interleave/web/internal/steprun"
	"interleave/web/internal/urls"
	"interleave/web/internal/views/stepview"
)

// View holds the dependencies that all pages of a walkthrough share.
type View struct {
	URLs     *urls.URLs
	Replays  *replays.Cache
	Course   []walkthrough.CoursePart // the walkthroughs in their order
	Lectures []*walkthrough.Lecture   // including those with a mistake
	OnPanic  func(*engine.Panic)      // is called if the model fails in a part of a page
	pictures *sync.Map                // caches each chapter's picture, by pictureKey
}

// Page is the page of a chapter: before the reader's turn, after it, or while the steps that lead
// to either one play.
type Page struct {
	page.Chapter
	chapter shownChapter
	diagram *diagram.Diagram
}

// chapter builds the page for an address that Resolve has returned. link turns a path into a full
// URL.
func (v View) chapter(whole *walkthrough.Walkthrough, at address.Chapter, link func(string) string, short page.ShortForm) Page {
	l := v.newShownChapter(whole, at)
	state := l.shownState()
	state.FromChapter = l.returnAddress()
	run := steprun.Replay(v.URLs, v.Replays, state)
	shared := withoutProgress(at) // whoever opens the shared link makes their own predictions
	if !l.isReaderNote() {        // each note has a digest of its own
		shared.Digest = l.digest()
	}
	p := Page{Chapter: stepview.Chapter(run, link(l.addressURL(shared)), short), chapter: l, diagram: l.newDiagram()}
	p.chapter.names = l.drawnNames(p.diagram.Scene)
	p.Stepping = v.URLs.Href(state)
	p.Report = urls.Report(v.URLs, state.Setup, page.SectionWalkthrough, map[page.Section]string{page.SectionStep: p.Stepping})
	if l.lecture != nil { // Check and Report lead back into the lecture
		here := map[page.Section]string{page.SectionStep: p.Stepping, page.SectionWalkthrough: l.chapterURL(l.Chapter)}
		back := page.Return{Href: p.Stepping, Query: state.Query()}
		p.Report = urls.Report(v.URLs, state.Setup, page.SectionWalkthrough, here).Leaving(back, page.SectionCheck, page.SectionReport)
	}
	alone := run.Stamped()
	alone.FromChapter = address.Chapter{}
	alone = alone.Stamped(alone.Digest) // stamp it again, because a stamp records the link's length, which has changed
	p.Share.What = "This chapter"
	p.Share.State = link(v.URLs.Href(alone))
	p.Summary = l.plainNarration() // for link previews
	if label := kindLabel(whole); label != "" {
		p.Issue = label
		p.Heading = whole.Title
		p.Report = page.Report{Issue: label, Title: whole.Title}
	}
	p.Title = fmt.Sprintf("%s · %s · Interleave", l.Title, p.Issue)
	p.Say = l.screenReaderText()
	return p
}

// watchPrompt is the text that a chapter shows while the reader's choice plays, or in place of a withheld text.
const watchPrompt = "Watch what happens."

// plainNarration returns the text above the diagram without markup.
func (ch shownChapter) plainNarration() string {
	narration := cmp.Or(ch.narrationHTML(), ch.premiseHTML())
	return strings.Join(strings.Fields(stripTags(narration)), " ")
}

// screenReaderText returns the text that a screen reader announces when the page changes. It stays
// the same while steps play.
func (ch shownChapter) screenReaderText() string {
	switch {
	case ch.isPlayingChoice():
		return watchPrompt
	case ch.shownTrial() != nil:
		return withFullStop(ch.shownTrial().Headline) + " " + ch.plainNarration()
	case ch.votedTrial() != nil:
		return ch.trialName(ch.votedTrial()) + ": does this fail?"
	case ch.showsOrderResult():
		v := ch.orderVerdict()
		return strings.TrimSpace(v.says + " " + v.more)
	case ch.chosenDetour() != nil:
		_, says, _ := ch.detourVerdict()
		return strings.TrimSpace(says + " " + ch.describeDetour())
	case ch.isTurnDone() && ch.Ask != nil:
		return ch.answerAnnouncement()
	case ch.isTurnDone():
		return ch.plainNarration()
	case ch.addr.Guess != "" && ch.Move.Rival() != nil:
		return "Now choose the order."
	case ch.addr.Guess != "":
		return "Now find out: " + stripTags(ch.renderInline(ch.Move.Text, ch.Before))
	}
	if ch.beginsBug() {
		return page.Announcement(bugLabel(ch.lecture, ch.stop().Bug) + ": " + withFullStop(ch.addr.Scenario.Title))
	}
	return page.Announcement(ch.chapterNumberLabel() + ": " + withFullStop(ch.Title))
}

// scriptAttributes returns the data attributes that tell the page's scripts and style sheets which chapter it shows.
func (p Page) scriptAttributes() templ.Attributes {
	l := p.chapter
	a := templ.Attributes{
		"data-run":        p.Stepping,
		"data-chapter":    l.Name,
		"data-way":        l.addr.HasStep,
		"data-experiment": l.Experiment != nil,
		"data-trial":      l.shownTrial() != nil || l.votedTrial() != nil,
		"data-narrated":   !l.isReaderNote() && l.drawsRun(),
	}
	if l.Asks() { // the script remembers the reader's answer or grid
		a["data-resume"] = l.addressURL(l.addressAfterPlayback())
	}
	if l.isListedInCourse() && !l.Maintainers { // the script remembers where the reader has stopped
		n, _ := l.chapterNumber()
		a["data-lesson"] = l.addressURL(l.firstChapter())
		a["data-chapter-link"] = l.chapterURL(l.Chapter)
		a["data-in-lecture"] = l.stop().Bug > 0 || l.position > 0 // a glance at its opening does not count
		a["data-chapter-number"] = n
	}
	return a
}

// stepSentence returns the event of a step in words.
func (ch shownChapter) stepSentence(step int) string {
	if step == 0 {
		return "The start"
	}
	run := ch.shownPart().Trace()
	if reason := run.Steps[step].Reason; reason != "" {
		return "Skipped: " + run.Words(step).Sentence + ". " + reason
	}
	return run.Words(step).Sentence
}

// stepURL returns the address of a step of the chapter's run on the step page.
func (ch shownChapter) stepURL(step int) string {
	at := ch.shownPart().Address.AtStep(step)
	at.FromChapter = ch.returnAddress()
	return ch.URLs.Href(at)
}

// answerLeadIn returns the words before the correct answer, which say whether the reader was right.
func (ch shownChapter) answerLeadIn() string {
	switch ch.addr.Answer {
	case ch.Ask.Answer().Key:
		return "Right. The answer is:"
	case address.Revealed:
		return "The answer is:"
	}
	return "No. The answer is:"
}

// wrongChoice returns the wrong answer that the reader has given. ok is false for a right one, or
// none.
func (ch shownChapter) wrongChoice() (said walkthrough.Choice, ok bool) {
	said, ok = ch.Ask.Choose(ch.addr.Answer)
	return said, ok && !said.Right
}

// answerAnnouncement returns the result of a question for a screen reader.
func (ch shownChapter) answerAnnouncement() string {
	says := []string{ch.answerLeadIn() + " " + stripTags(ch.renderInline(ch.Ask.Answer().Text, ch.Shown))}
	if said, ok := ch.wrongChoice(); ok {
		says = append(says, "You said: "+stripTags(ch.renderInline(said.Text, ch.Before)), stripTags(ch.renderInline(said.Why, ch.Shown)))
	}
	for i, s := range says {
		says[i] = withFullStop(s)
	}
	return strings.Join(says, " ")
}
