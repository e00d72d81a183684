package hdds17579_test

import (
	"testing"
	"testing/fstest"

	"interleave/engine/teach/walkthrough"
	"interleave/scenarios/hdds17579"
)

// TestMoveKeepsTheAnswer checks a button whose event has the outcome of the read in its sentence.
func TestMoveKeepsTheAnswer(t *testing.T) {
	s := *hdds17579.Scenario()
	s.Stories = fstest.MapFS{"walk.txt": {Data: []byte("# A read\n\n## It fails\n\n> preset report at 22\n\n! Read.\n\n? What is w2?\n- KEY_NOT_FOUND\n- FOUND | It is queued. | -\n\n> run rd2-d\n\n> show client/answer/w2\n")}}
	w, err := walkthrough.Read(&s)
	if err != nil {
		t.Fatal(err)
	}
	got := w.Chapters[0].Move.Sentence
	if want := "client sends om2 a default read"; got != want {
		t.Errorf("the button says %q, want %q", got, want)
	}
}
