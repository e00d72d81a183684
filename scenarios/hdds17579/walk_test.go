package hdds17579_test

import (
	"slices"
	"testing"

	"interleave/engine/walk"
	"interleave/scenarios/hdds17579"
)

// TestMoveKeepsTheAnswer checks a button whose event has the outcome of the read in its sentence.
func TestMoveKeepsTheAnswer(t *testing.T) {
	w, err := walk.Read(hdds17579.Scenario())
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(w.Chapters, func(c walk.Chapter) bool { return c.Name == "when-to-read" })
	if got, want := w.Chapters[i].Move.Sentence, "client sends om2 a default read"; got != want {
		t.Errorf("the button says %q, want %q", got, want)
	}
}
