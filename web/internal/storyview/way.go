package storyview

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/address"
)

// way is the steps that play on the stage while a text stays.
type way struct {
	from, to   int  // the steps where it begins and ends; equal if there is nothing to play
	showsStart bool // the reader has not yet seen the step from, because a flip has changed it
	isOptional bool // it plays only when the reader asks
}

// way returns the steps that lead to the part that the page shows: from the reader's turn, or from
// the chapter before. The chapter after the opening plays from the start, and a summary of another
// run offers all of that run.
func (l lesson) way() way {
	if l.isShared() {
		return l.sharedWay()
	}
	part := l.part()
	end := part.At.Step
	none := way{from: end, to: end}
	if d := l.detour(); d != nil {
		return way{from: d.From, to: end, showsStart: !l.isOnRival()}
	}
	if l.isDone() && l.Move != nil && l.Move.IsFlip() {
		flipped := l.Move.At
		if flipped.Setup != part.At.Setup || flipped.Step > end || !slices.Equal(flipped.Schedule[:flipped.Step], part.At.Schedule[:flipped.Step]) {
			return none
		}
		return way{from: flipped.Step, to: end, showsStart: true}
	}
	previous := l.Before
	switch {
	case l.isDone():
	case l.Summary:
		return way{to: end, isOptional: true}
	case l.i == 0:
		return none
	default:
		previous = l.version.Chapters[l.i-1].Shown
	}
	if step, fresh, back := part.Since(previous); !fresh && !back {
		return way{from: step, to: end}
	}
	if l.i == 1 && l.hasOpening() && !l.isDone() { // back from the harm to the start
		return way{to: end, showsStart: true}
	}
	return none
}

// playAttrs tells the script which steps to play before it shows the end of the lesson's way.
func (l lesson) playAttrs(first int) templ.Attributes {
	w := l.way()
	if first >= w.to {
		return nil
	}
	return templ.Attributes{"data-first": first, "data-last": w.to, "data-end": l.url(l.end())}
}

// arrivalAttrs are the attributes of a control that leads to another address of the walkthrough.
func (l lesson) arrivalAttrs(at address.Chapter) templ.Attributes {
	next := l.newLesson(l.whole, at)
	switch w := next.way(); {
	case w.isOptional || next.isOpen() && next.Name == l.Name:
		return nil
	case w.showsStart || next.Name == l.Name && (next.isOnRival() && l.isDone() || l.isOnRival() && next.isDone()):
		return next.playAttrs(w.from)
	default:
		return next.playAttrs(w.from + 1)
	}
}

// nextAttrs are those of the main button. It plays nothing if it only skips to the end of the way.
func (l lesson) nextAttrs(at address.Chapter) templ.Attributes {
	if at == l.end() {
		return nil
	}
	return l.arrivalAttrs(at)
}

// end returns the address at the end of the way.
func (l lesson) end() address.Chapter {
	at := l.at
	at.Way, at.Step = false, 0
	return at
}

// onWay returns the address of a step of the way.
func (l lesson) onWay(step int) address.Chapter {
	at := l.end()
	if step < l.way().to {
		at.Way, at.Step = true, step
		if l.detour() == nil && at.Guess != ownOrder {
			at.Guess = ""
		}
	}
	return at
}
