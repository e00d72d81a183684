package storyview

import (
	"slices"

	"interleave/engine/address"
	"interleave/engine/walk"
)

const questionChanged = "The question has changed since this link was made."

// withoutChoice removes from an address the choice of a question that c no longer asks. An answer
// still leads to the state after the question, unless it was given in a chapter that c has replaced.
func withoutChoice(at address.Chapter, c walk.Chapter) address.Chapter {
	if at.Answer == "" || c.Replaces(at) {
		return at.Plain()
	}
	at.Guess = ""
	if !walk.IsDetourKey(at.Answer) {
		at.Answer = address.Revealed
	}
	return at
}

// movedAnswer returns the chapter that has taken over the state after a removed question, if the
// address answers one.
func movedAnswer(at address.Chapter, whole *walk.Walk) (name string, ok bool) {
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
