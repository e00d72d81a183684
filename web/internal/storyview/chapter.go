// Package storyview has the pages of a walkthrough: a chapter above the stage that it speaks
// of, a worksheet to print, and a speaker's notes.
package storyview

import (
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/scene"
	"interleave/engine/stage"
	"interleave/engine/walk"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/replays"
	"interleave/web/internal/stepview"
)

// View is what the pages need to know.
type View struct {
	Places    *places.Places
	Replays   *replays.Cache
	Course    []walk.Lesson         // in their order
	OnFailure func(*engine.Failure) // is called if the model fails in a part of a page
}

// Page is the page of a chapter: before the reader's turn, after it, or on the way to either.
type Page struct {
	page.Chapter
	lesson lesson
	stage  *stage.Stage
}

// Chapter makes the page for an address that Resolve gave. link adds the host to an address.
func (v View) Chapter(whole *walk.Walk, at address.Chapter, link func(string) string, short page.ShortForm) Page {
	l := v.newLesson(whole, at)
	state := l.state()
	state.Left = l.wayBack()
	run := stepview.NewRun(v.Places, v.Replays, state, v.OnFailure)
	p := Page{Chapter: run.Chapter(link(l.url(at)), short), lesson: l, stage: l.newStage()}
	p.Stepping = v.Places.Href(state)
	p.Report = places.Report(v.Places, state.Setup, page.SectionWalk, map[page.Section]string{page.SectionStep: p.Stepping})
	alone := run.Stamped()
	alone.Left = address.Chapter{}
	p.Share.What, p.Share.State = "This chapter", link(v.Places.Href(alone))
	p.Summary = l.plainNarration() // which previews have
	if whole.IsPrimer {
		p.Issue, p.Heading = primerLabel, whole.Title
		p.Report = page.Report{Issue: primerLabel, Title: whole.Title}
	}
	p.Title = fmt.Sprintf("%s · %s · Interleave", l.Title, p.Issue)
	p.Say = l.announcement()
	return p
}

// watchPrompt is what a chapter says while the reader's choice plays.
const watchPrompt = "Watch what happens."

// plainNarration returns the text above the stage without markup.
func (l lesson) plainNarration() string {
	return strings.Join(strings.Fields(stripTags(l.narration())), " ")
}

// announcement returns what a screen reader says when the page changes. It stays the same on the way.
func (l lesson) announcement() string {
	switch {
	case l.isWatching():
		return watchPrompt
	case l.hasPlayedOrder():
		v := l.orderVerdict()
		return strings.TrimSpace(v.says + " " + v.more)
	case l.detour() != nil:
		_, says, _ := l.detourVerdict()
		return strings.TrimSpace(says + " " + l.detourReport())
	case l.isDone() && l.Ask != nil:
		return l.answerAnnouncement()
	case l.isDone():
		return l.plainNarration()
	case l.at.Guess != "" && l.Move.Rival() != nil:
		return "Now choose the order."
	case l.at.Guess != "":
		return "Now find out: " + stripTags(l.renderInline(l.Move.Text, l.Before))
	}
	return page.Announcement(fmt.Sprintf("%s: %s.", l.positionLabel(), l.Title))
}

// attributes tell the module of the page which chapter it shows.
func (p Page) attributes() templ.Attributes {
	return templ.Attributes{"data-run": p.Stepping, "data-chapter": p.lesson.Name, "data-way": p.lesson.at.Way}
}

// stepSentence returns the event of a step in words.
func (l lesson) stepSentence(step int) string {
	if step == 0 {
		return "The start"
	}
	run := l.part().Trace()
	if reason := run.Steps[step].Reason; reason != "" {
		return "Skipped: " + run.Words(step).Sentence + ". " + reason
	}
	return run.Words(step).Sentence
}

// showsEvent reports whether the stage draws the node on which the last event has happened.
func (l lesson) showsEvent() bool {
	step := l.state().Step
	return !l.Overview && (step == 0 || !l.part().OmitsNode(scene.Node{Key: l.part().Trace().Event(step).Component}))
}

// stepURL returns the address of a step of the chapter's run on the step page.
func (l lesson) stepURL(step int) string {
	at := l.part().At.At(step)
	at.Left = l.wayBack()
	return l.Places.Href(at)
}

// verdict says whether an answer is right.
func (l lesson) verdict() string {
	switch l.at.Answer {
	case l.Ask.Answer().Key:
		return "Right. The answer is:"
	case address.Revealed:
		return "The answer is:"
	}
	return "No. The answer is:"
}

// mistake returns the wrong answer that somebody has given. ok is false for a right one, or none.
func (l lesson) mistake() (said walk.Choice, ok bool) {
	said, ok = l.Ask.Choose(l.at.Answer)
	return said, ok && !said.Right
}

// answerAnnouncement returns the result of a question for a screen reader.
func (l lesson) answerAnnouncement() string {
	says := []string{l.verdict() + " " + stripTags(l.renderInline(l.Ask.Answer().Text, l.Shown))}
	if said, ok := l.mistake(); ok {
		says = append(says, "You said: "+stripTags(l.renderInline(said.Text, l.Before)), stripTags(l.renderInline(said.Why, l.Shown)))
	}
	for i, s := range says {
		says[i] = strings.TrimRight(s, ".") + "."
	}
	return strings.Join(says, " ")
}
