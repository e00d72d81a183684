package diagram

import (
	"slices"
	"testing"

	"interleave/engine/scene"
)

func TestEqualMarksShareANumber(t *testing.T) {
	mark := func(label string, at float64) shownMark { return shownMark{Mark: scene.Mark{Label: label}, width: at} }
	var got []string
	for _, p := range groupMarks([]shownMark{mark("committed 4", 80), mark("applied 4", 80), mark("flushed 1", 20)}) {
		for _, m := range p.marks {
			got = append(got, m.Label)
		}
	}
	if want := []string{"flushed 1", "committed", "applied 4"}; !slices.Equal(got, want) {
		t.Errorf("the labels are %q, want %q", got, want)
	}
}

func TestBroadcastIsOneArrow(t *testing.T) {
	nodes := []scene.Node{{Key: "a", Title: "a"}, {Key: "b", Title: "b"}, {Key: "c", Title: "c"}}
	routes := []route{
		{from: "b", to: "a", texts: []string{"append"}},
		{from: "b", to: "c", texts: []string{"append"}},
		{from: "c", to: "b", texts: []string{"ack"}},
	}
	drawn := Sample(scene.Scene{}, scene.Scene{Nodes: nodes}, "")
	drawn.routes = routes
	for row, want := range []rowMessages{
		{pieces: []string{"wire lane0 upward arrives"}},
		{
			pieces: []string{"wire lane0 upward leaves", "wire lane0 downward leaves", "wire lane1 upward arrives"},
			words:  []messageWords{{"b → a: append", "message", "b"}},
		},
		{
			pieces: []string{"wire lane0 downward arrives", "wire lane1 upward leaves"},
			words:  []messageWords{{"b → c: append", "message", "b"}, {"c → b: ack", "message", "c"}},
		},
	} {
		got := newRenderer(drawn, Options{}).messagesInRow(&table{replicas: nodes}, row)
		if !slices.Equal(got.pieces, want.pieces) || !slices.Equal(got.words, want.words) {
			t.Errorf("row %d has %+v, want %+v", row, got, want)
		}
	}
}
