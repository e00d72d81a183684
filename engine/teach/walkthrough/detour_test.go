package walkthrough_test

import (
	"slices"
	"strings"
	"testing"
)

const twoTurns = `## The order

Before.

> preset report at 14

~ {{om2}} flushes first | s2.f2.f2.f2.e2.e2.e2.a2 | It returns {{cell om2/answer/4}}.
! {{om2}} applies it now

> run to 15

After.

> show om2/answer/4

## The patch

Again.

> run at 15

! Patch both.
~ om1 | The other one refuses.

> under om*=wait

It waits.

> show om2/answer/4
`

func TestRival(t *testing.T) {
	w, err := read(twoTurns)
	if err != nil {
		t.Fatal(err)
	}
	c := w.Chapters[0]
	rival := c.Move.Rival()
	if rival.From != 14 {
		t.Errorf("the rival begins at step %d, want 14", rival.From)
	}
	if !rival.Leads {
		t.Error("the rival has Leads = false, want true")
	}
	if want := "{{om2}} flushes first"; rival.Label != want {
		t.Errorf("the rival has the label %q, want %q", rival.Label, want)
	}
	if !rival.Ending.IsHarmless() {
		t.Errorf("the rival ends with %+v, want no failure", rival.Ending)
	}
	if c.Before.Text != "Before." {
		t.Errorf("the text before the move is %q, want %q", c.Before.Text, "Before.")
	}
	for key, want := range map[string]string{"om2/answer/4": "OK", "om2/flushed": "3"} { // it stops before the tail flushes the deletion
		if cell, _ := rival.Cell(key); cell.Value != want {
			t.Errorf("the rival ends with %s = %s, want %s", key, cell.Value, want)
		}
	}
}

func TestEachSwitchActsAlone(t *testing.T) {
	w, err := read(twoTurns)
	if err != nil {
		t.Fatal(err)
	}
	all := w.Chapters[1].Move.Detours
	if len(all) != 2 || all[0].Text != "The other one refuses." {
		t.Fatalf("two switches have %d detours, want 2, the first with the text %q", len(all), "The other one refuses.")
	}
	for i, want := range []struct {
		on, off  string
		isEnough bool
	}{{"om1", "om2", false}, {"om2", "om1", true}} {
		d := all[i]
		if !slices.Equal(d.Components, []string{want.on}) {
			t.Errorf("detour %d switches %v, want only %s", i, d.Components, want.on)
		}
		if !d.Address.Setup.Is(want.on, "wait") {
			t.Errorf("the switch of %s leads to %s, want %s patched", want.on, d.Address, want.on)
		}
		if d.Address.Setup.Is(want.off, "wait") {
			t.Errorf("the switch of %s leads to %s, want %s unpatched", want.on, d.Address, want.off)
		}
		if got := d.Ending.IsHarmless(); got != want.isEnough {
			t.Errorf("the switch of %s avoids the failure: %v, want %v", want.on, got, want.isEnough)
		}
	}
}

func TestDetourFaults(t *testing.T) {
	const events = "s2.f2.f2.f2.e2.e2.e2.a2"
	for _, c := range []struct{ from, to, says string }{
		{events, "s2.f2.f2.f2.a2", "walk.txt:9: the rival must be harmless"}, // flushed, but not evicted
		{events, "s1", "the rival must be harmless"},                         // only its tail fails
		{events, "a2.s2", "the rival begins with a2"},
		{events, "s2.e2", "the event e2 of the rival cannot happen"},
		{events, "s2.nothing", `has no event "nothing"`},
		{" | " + events, "", "write a rival as"},
		{"om2/answer/4}}", "om9/answer/4}}", "walk.txt:9: {{cell om9/answer/4}} cannot be filled in"},
		{"! {{om2}} applies it now", "", "a rival needs a move"},
		{"! {{om2}}", "~ a | s1 | b\n! {{om2}}", "a move has one rival"},
		{"~ om1 |", "~ om1 om2 |", "some but not all of: om1 om2"},
	} {
		_, err := read(strings.Replace(twoTurns, c.from, c.to, 1))
		if err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%q for %q: want an error with %q, got %v", c.to, c.from, c.says, err)
		}
	}
}
