package walkthroughview

import (
	"cmp"
	"slices"

	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
)

const questionChanged = "The question has changed since this link was made."

// withoutChoice removes the reader's choice from an address, because c no longer asks that question. If the
// address had an answer, the result still shows the state after the question. If c has replaced the address's
// chapter, the result shows the start of c.
func withoutChoice(at address.Chapter, c walkthrough.Chapter) address.Chapter {
	if at.Answer == "" || c.Replaces(at) {
		return at.Plain()
	}
	at.Guess = ""
	if !walkthrough.IsDetourKey(at.Answer) {
		at.Answer = address.Revealed
	}
	return at
}

// movedAnswer handles an old link that answers a question that has been removed. It returns the name of the chapter
// that now shows the state after that question. ok is false for any other link.
func movedAnswer(at address.Chapter, whole *walkthrough.Walkthrough) (name string, ok bool) {
	if at.Answer == "" {
		return "", false
	}
	for _, c := range whole.Chapters {
		if slices.Contains(c.WasNamed, at.Name+"-answered") {
			return c.Name, true
		}
	}
	return "", false
}

// findFormerState handles an old link to a chapter that the chapter at index has replaced. It returns the address at
// which the new chapter shows the same state as the link did. ok is false if that state is not known, or if the new
// chapter does not play it.
func findFormerState(at address.Chapter, whole *walkthrough.Walkthrough, index int) (same address.Chapter, ok bool) {
	c := whole.Chapters[index]
	digest := at.Digest
	if digest == "" && !at.HasStep && !walkthrough.IsDetourKey(at.Answer) {
		before, after := c.WasShowing[at.Name][0], c.WasShowing[at.Name][1]
		digest = after
		if at.Answer == "" {
			digest = before
		}
	}
	if digest == "" || !c.Replaces(at) {
		return at, false
	}
	answers := []string{""}
	if c.Experiment != nil {
		for _, t := range c.Experiment.Trials {
			answers = append(answers, t.Key)
		}
	} else if c.Waits() {
		answers = append(answers, address.Revealed)
	}
	var onTheWay []address.Chapter
	for _, answer := range answers {
		l := shownChapter{Chapter: c, whole: whole, index: index}
		l.addr = address.Chapter{Scenario: at.Scenario, Name: c.Name, Lecture: at.Lecture, Answer: answer}
		if l.digest() == digest {
			return l.addr, true
		}
		for w := l.playbackRange(); w.from < w.to; w.from++ {
			if l.shownPart().Trace().View(w.from).Digest() == digest {
				onTheWay = append(onTheWay, l.addressAtPlaybackStep(w.from))
			}
		}
	}
	if onTheWay == nil {
		return at, false
	}
	return onTheWay[0], true
}

// withFormerChoice copies the answer or guess of the address old to the address same, if c still offers that choice
// there. Otherwise it returns same unchanged, with a note that the question has changed.
func withFormerChoice(same, old address.Chapter, c walkthrough.Chapter) (to address.Chapter, note string) {
	key := cmp.Or(old.Guess, old.Answer)
	if key == "" || key == address.Revealed {
		return same, ""
	}
	isSameSideOfTurn := (same.Answer == "") == (old.Answer == "")
	hasNoMoveToGuess := same.Answer == "" && c.Move == nil
	if c.Ask == nil || same.HasStep || !isSameSideOfTurn || hasNoMoveToGuess {
		return same, questionChanged
	}
	if _, isOffered := c.Ask.Choose(key); !isOffered {
		return same, questionChanged
	}
	if old.Answer == "" {
		same.Guess = key
	} else {
		same.Answer = key
	}
	return same, ""
}
