// Package storyview has the pages of a walkthrough: a chapter beside the state that it speaks
// of, a worksheet to print, and a speaker's notes.
package storyview

import (
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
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
	OnFailure func(*engine.Failure) // is called if the model fails in a part of a page
}

// Page is the page of a chapter: before its question is answered, what it shows, or a step on
// the way to it.
type Page struct {
	page.Chapter
	lesson       lesson
	scene        scene
	stepSentence string // the step on the way in words
}

// Chapter makes the page for an address that Resolve gave. link adds the host to an address.
func (v View) Chapter(whole *walk.Walk, at address.Chapter, link func(string) string, short page.ShortForm) Page {
	l := v.newLesson(whole, at)
	state := l.part().At
	if at.Way {
		state = state.At(at.Step)
	}
	state.Left = at.Plain()
	b := l.boardFocus()
	run := stepview.NewRun(v.Places, v.Replays, state, v.OnFailure)
	p := Page{Chapter: run.Chapter(b, link(v.Places.Path(at.String())), short), lesson: l, scene: l.scene(state, b.Hidden), stepSentence: run.Sentence() + "."}
	p.Stepping = v.Places.Href(state)
	alone := run.Stamped()
	alone.Left = address.Chapter{}
	p.Share.What, p.Share.State = "This chapter", link(v.Places.Href(alone))
	p.Summary = strings.Join(strings.Fields(stripTags(l.render(l.part().Text, l.part()))), " ") // which previews have
	p.Title = fmt.Sprintf("%s · %s · Interleave", l.Title, at.Scenario.Issue)
	switch {
	case at.Way:
		p.Say = ""
	case l.isAnswered():
		p.Say = l.answerAnnouncement()
	default:
		p.Say = page.Announcement(fmt.Sprintf("%s: %s.", l.positionLabel(), l.Title))
	}
	return p
}

// attributes tell the module of the page which chapter it shows.
func (p Page) attributes() templ.Attributes {
	a := templ.Attributes{"data-run": p.Stepping, "data-chapter": p.lesson.Name}
	if p.lesson.at.Way {
		a["data-way"] = true
	}
	if p.lesson.awaitsAnswer() {
		a["data-asks"] = true
	}
	return a
}

// playAttrs tells the script which steps it can play before the next chapter.
func (l lesson) playAttrs() templ.Attributes {
	first, last := l.leadInSteps(l.i + 1)
	if first == last {
		return nil
	}
	return templ.Attributes{"data-first": fmt.Sprint(first), "data-last": fmt.Sprint(last)}
}

// boardFocus returns what the board of the chapter marks and hides.
func (l lesson) boardFocus() stepview.ChapterFocus {
	b := stepview.ChapterFocus{Part: l.part(), Hidden: l.hiddenCells()}
	switch {
	case l.at.Way: // each step by itself
	case l.isAnswered():
		b.Step, _, _ = l.Shown.Since(l.Before)
		b.From = rangeLabel("your answer", b.Step, l.Shown)
	case l.i == 0:
		b.From = rangeLabel("the start", 0, b.Part)
	default:
		step, fresh, back := b.Part.Since(l.version.Chapters[l.i-1].Shown)
		b.Step, b.From = step, rangeLabel("the chapter before", step, b.Part)
		if fresh {
			b.From = rangeLabel("the start of another run", 0, b.Part)
		}
		if back {
			b.From = fmt.Sprintf("Back at step %d of the same run", b.Part.At.Step)
		}
	}
	return b
}

// rangeLabel says from where to where marks count.
func rangeLabel(what string, from int, p walk.Part) string {
	switch to := p.At.Step; {
	case to == 0:
		return "The start"
	case to == from:
		return fmt.Sprintf("Since %s: nothing has happened", what)
	case to == from+1:
		return fmt.Sprintf("Since %s: step %d", what, to)
	default:
		return fmt.Sprintf("Since %s: steps %d to %d", what, from+1, to)
	}
}

// verdict says whether an answer is right.
func (l lesson) verdict() string {
	switch l.at.Answer {
	case l.Ask.Answer().Key:
		return "✓ Right. The answer is:"
	case address.Revealed:
		return "The answer is:"
	}
	return "✕ No. The answer is:"
}

// mistake returns the wrong answer that somebody has given. ok is false for a right one, or none.
func (l lesson) mistake() (said walk.Choice, ok bool) {
	said, ok = l.Ask.Choose(l.at.Answer)
	return said, ok && !said.Right
}

// answerAnnouncement returns the result of a question for a screen reader.
func (l lesson) answerAnnouncement() string {
	says := []string{strings.TrimLeft(l.verdict(), "✓✕ ") + " " + stripTags(l.renderInline(l.Ask.Answer().Text, l.Shown))}
	if said, ok := l.mistake(); ok {
		says = append(says, "You said: "+stripTags(l.renderInline(said.Text, l.Before)), stripTags(l.renderInline(said.Why, l.Shown)))
	}
	for i, s := range says {
		says[i] = strings.TrimRight(s, ".") + "."
	}
	return strings.Join(says, " ")
}
