package walk_test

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
	if m := c.Move; m.IsFlip() || m.Event.Code != "a2" || m.Event.Component != "om2" || m.At.Step != 15 || m.Text != "Let {{om2}} apply the entry." {
		t.Errorf("the first move is %+v", m)
	}
	if c.First().Text != "Before." || c.First().At.Step != 14 || c.Shown.Text != "After." || c.Shown.At.Step != 16 {
		t.Errorf("it leads from %q at %s to %q at %s", c.First().Text, c.First().At, c.Shown.Text, c.Shown.At)
	}
	c = w.Chapters[1]
	if m := c.Move; len(m.Switches) != 1 || m.Switches[0].Component != "om2" || m.At.Step != 15 || !m.At.Setup.Is("om2", "wait") {
		t.Errorf("the second move is %+v", m)
	}
	if got := c.Ask.Answer().Text; got != "WAITING" {
		t.Errorf("with the patch the answer is %s", got)
	}
}

func TestMoveFaults(t *testing.T) {
	for _, c := range []struct{ from, to, says string }{
		{"> preset report at 14\n\n! Let {{om2}} apply the entry.\n\n> run to 16", "! Go.\n\n> preset report at 16", "walk.txt:7: write a command above the move"},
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
