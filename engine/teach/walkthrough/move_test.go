package walkthrough_test

import (
	"strings"
	"testing"
)

const moves = `## The move

Before.

> preset report at 14

! Let {{om2}} apply the entry.

> run to 16

After.

> show om2/answer/4

## The patch

Again.

> run at 15

! Patch {{om2}}.

? What does {{om2}} answer?
- OK | Not yet.
- WAITING

> under om2=wait

It waits.

> show om2/answer/4
`

func TestMoves(t *testing.T) {
	w, err := read(moves)
	if err != nil {
		t.Fatal(err)
	}
	c := w.Chapters[0]
	m := c.Move
	if m.IsFlip() {
		t.Fatal("the first move changes a version, want an event")
	}
	if m.Event.Code != "a2" || m.Event.Component != "om2" {
		t.Errorf("the first move is the event %s of %s, want a2 of om2", m.Event.Code, m.Event.Component)
	}
	if m.At.Step != 15 {
		t.Errorf("the first move leads to step %d, want 15", m.At.Step)
	}
	if want := "Let {{om2}} apply the entry."; m.Text != want {
		t.Errorf("the first move has the text %q, want %q", m.Text, want)
	}
	if got := c.First(); got.Text != "Before." || got.Address.Step != 14 {
		t.Errorf("before the move, the chapter shows %q at step %d, want %q at step 14", got.Text, got.Address.Step, "Before.")
	}
	if got := c.Shown; got.Text != "After." || got.Address.Step != 16 {
		t.Errorf("after the move, the chapter shows %q at step %d, want %q at step 16", got.Text, got.Address.Step, "After.")
	}
	c = w.Chapters[1]
	m = c.Move
	if len(m.Switches) != 1 || m.Switches[0].Component != "om2" {
		t.Errorf("the second move has the switches %+v, want only that of om2", m.Switches)
	}
	if m.At.Step != 15 {
		t.Errorf("the second move leads to step %d, want 15", m.At.Step)
	}
	if !m.At.Setup.Is("om2", "wait") {
		t.Errorf("the second move leads to %s, want om2=wait", m.At)
	}
	if got := c.Ask.Answer().Text; got != "WAITING" {
		t.Errorf("with the patch the answer is %s, want WAITING", got)
	}
}

func TestMoveFaults(t *testing.T) {
	for _, c := range []struct{ from, to, says string }{
		{
			from: "> preset report at 14\n\n! Let {{om2}} apply the entry.\n\n> run to 16",
			to:   "! Go.\n\n> preset report at 16",
			says: "walk.txt:7: write a command above the move",
		},
		{"> run to 16", "> run at 3", "walk.txt:9: the command of a move continues the run or changes a version"},
		{"> run to 16", "> show om2/applied", "the command of a move continues the run"},
		{"> run to 16", "> run r2", "walk.txt:9: the reader cannot make this move"},
		{"After.", "! Again.", "a chapter waits for the reader once"},
		{"! Patch", "! Look.\n! Patch", "a chapter has one move"},
		{"Let {{om2}}", "Let {{om9}}", "walk.txt:9: {{om9}} cannot be filled in"},
		{"under om2=wait", "under om2=wait pause=on", "cannot change the setting pause"},
	} {
		_, err := read(strings.Replace(moves, c.from, c.to, 1))
		if err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%q for %q: want an error with %q, got %v", c.to, c.from, c.says, err)
		}
	}
}
