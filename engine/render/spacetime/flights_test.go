package spacetime_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/render/spacetime"
)

func diagramOf(t *testing.T, name string, from, to int) spacetime.Diagram {
	t.Helper()
	content, err := os.ReadFile("../../recorded/testdata/drawn/" + name)
	if err != nil {
		t.Fatal(err)
	}
	s, err := recorded.Open([]recorded.File{{Content: content}})
	if err != nil {
		t.Fatal(err)
	}
	return spacetime.Of(s.Components, engine.Replay(s.Default().Machine(), s.Run), to, from, to, nil)
}

func TestFlightsEndWhereTheyAreReceived(t *testing.T) {
	d := diagramOf(t, "bag.out", 1, 4)
	want := []spacetime.Flight{
		{From: 0, To: 1, Start: 1, End: 2, Received: true, Says: "east to west: card, sent in step 1, received in step 2"},
		{From: 1, To: 0, Start: 3, End: 4, Received: true, Says: "west to east: card, sent in step 3, received in step 4"},
	}
	if !slices.Equal(d.Flights, want) || len(d.Steps[0].Arrows) > 0 {
		t.Errorf("the flights are %+v, and step 1 has the arrows %v; want %+v and no arrows", d.Flights, d.Steps[0].Arrows, want)
	}
	if picture := d.Draw().Steps; strings.Count(picture, `class="tip"`) != 2 || strings.Contains(picture, "pending") {
		t.Errorf("want two arrow tips and no pending message in the picture %s", picture)
	}
	if picture := diagramOf(t, "pipes.out", 1, 2).Draw().Steps; strings.Count(picture, `class="arrow pending"`) != 2 {
		t.Errorf("want two pending arrows for the messages that nobody has received, in the picture %s", picture)
	}
}

func TestFlightsAreCutAtTheWindow(t *testing.T) {
	picture := diagramOf(t, "bag.out", 2, 3).Draw().Steps
	wellFormed(t, "bag.out", picture)
	if strings.Count(picture, `class="arrow"`) != 2 || strings.Count(picture, `class="tip"`) != 1 || strings.Contains(picture, `d="M-`) {
		t.Errorf("want two arrows, one tip and no path that begins left of the picture %s", picture)
	}
}
