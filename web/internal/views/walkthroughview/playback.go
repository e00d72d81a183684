package walkthroughview

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/address"
)

// A playback is a range of steps that the diagram plays within one chapter. The address of a step in the middle of it
// has HasStep set.
type playback struct {
	from, to   int  // the steps where it begins and ends; equal if there is nothing to play
	showsStart bool // playback begins by showing step from, which the reader has not seen
	isOptional bool // it plays only when the reader asks
}

// playbackRange returns the steps that lead to the part shown: from the reader's turn, or from the previous chapter.
// The chapter after the opening failure plays from the start. A good run and a summary play their steps only if the
// reader asks.
func (ch shownChapter) playbackRange() playback {
	if ch.isReaderNote() {
		return ch.notePlayback()
	}
	narrated := ch.shownPart()
	end := narrated.Address.Step
	none := playback{from: end, to: end}
	if t := ch.shownTrial(); t != nil {
		return playback{from: t.From, to: end, showsStart: true}
	}
	if ch.votedTrial() != nil {
		return none
	}
	if d := ch.chosenDetour(); d != nil {
		return playback{from: d.From, to: end, showsStart: !ch.showsHarmlessOrder()}
	}
	if ch.isTurnDone() && ch.Move != nil && ch.Move.IsFlip() {
		flipped := ch.Move.At
		if flipped.Setup != narrated.Address.Setup || flipped.Step > end {
			return none
		}
		if !slices.Equal(flipped.Schedule[:flipped.Step], narrated.Address.Schedule[:flipped.Step]) {
			return none
		}
		return playback{from: flipped.Step, to: end, showsStart: true}
	}
	previous := ch.Before
	if !ch.isTurnDone() {
		if ch.Summary || ch.showsVersus() || ch.isGoodRun() {
			return playback{to: end, isOptional: true}
		}
		if ch.index == 0 {
			return none
		}
		previous = ch.whole.Chapters[ch.index-1].Shown
	}
	if step, fresh, back := narrated.Since(previous); !fresh && !back {
		return playback{from: step, to: end}
	}
	if ch.index == 1 && ch.beginsWithFailure() && !ch.isTurnDone() { // after the opening failure, the walkthrough starts over from step 0
		return playback{to: end, showsStart: true}
	}
	return none
}

// playbackAttrs returns the attributes that make the script play the steps from first to the end of
// the playback, or nil if there are none.
func (ch shownChapter) playbackAttrs(first int) templ.Attributes {
	w := ch.playbackRange()
	if first >= w.to {
		return nil
	}
	return templ.Attributes{"data-first": first, "data-last": w.to, "data-end": ch.addressURL(ch.addressAfterPlayback())}
}

// playButtonAttrs returns the playback attributes of Play and Replay. They also name the next key event, or else the
// last step, at which the script stops if the reader asks for less motion.
func (ch shownChapter) playButtonAttrs(first int) templ.Attributes {
	attrs := ch.playbackAttrs(first)
	if attrs == nil {
		return nil
	}
	w := ch.playbackRange()
	run := ch.shownPart().Trace()
	attrs["data-next-key-event"] = w.to
	for step := max(first, w.from+1); step < min(w.to, run.Len()); step++ {
		if run.KeyEvent(step).Name != "" {
			attrs["data-next-key-event"] = step
			break
		}
	}
	return attrs
}

// playbackAttrsFor returns the attributes with which a control plays the steps that lead to another
// address of the walkthrough, or nil if none should play.
func (ch shownChapter) playbackAttrsFor(at address.Chapter) templ.Attributes {
	next := ch.newShownChapter(ch.whole, at)
	w := next.playbackRange()
	isSameChapter := next.Name == ch.Name
	if w.isOptional || isSameChapter && next.isTurnPending() {
		return nil
	}
	toHarmlessOrder := next.showsHarmlessOrder() && ch.isTurnDone()
	toFailingOrder := ch.showsHarmlessOrder() && next.isTurnDone()
	switchesOrder := isSameChapter && (toHarmlessOrder || toFailingOrder)
	if w.showsStart || switchesOrder {
		return next.playbackAttrs(w.from)
	}
	return next.playbackAttrs(w.from + 1)
}

// nextButtonAttrs returns the playback attributes of the main button. It plays nothing if it only
// skips to the end of the current playback, or leads to another walkthrough.
func (ch shownChapter) nextButtonAttrs(at address.Chapter) templ.Attributes {
	if at == ch.addressAfterPlayback() || !ch.isInWalkthrough(at) {
		return nil
	}
	return ch.playbackAttrsFor(at)
}

// addressAfterPlayback returns the chapter's address once its steps have played.
func (ch shownChapter) addressAfterPlayback() address.Chapter {
	at := ch.addr
	at.HasStep = false
	at.Step = 0
	return at
}

// addressAtPlaybackStep returns the address that shows one step of the playback.
func (ch shownChapter) addressAtPlaybackStep(step int) address.Chapter {
	at := ch.addressAfterPlayback()
	if step < ch.playbackRange().to {
		at.HasStep = true
		at.Step = step
		if ch.chosenDetour() == nil && at.Guess != ownOrderGuess && !ch.revealsVote() {
			at.Guess = ""
		}
	}
	return at
}
