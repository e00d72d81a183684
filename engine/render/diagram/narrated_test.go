package diagram

import (
	"slices"
	"testing"

	"interleave/engine/scene"
)

func TestSlotGroups(t *testing.T) {
	p := scene.Place{Heads: []string{"block 0\nchunk 1", "block 0\nchunk 2", "block 1\nchunk 3"}, Items: make([]scene.Item, 3)}
	if got := (&column{Place: p}).slotGroups(); !slices.Equal(got, []slotGroup{{"block 0", 2}, {"block 1", 1}}) {
		t.Errorf("the groups are %v, want block 0 with 2 slots and block 1 with 1", got)
	}
	if _, got := nameSlots([]scene.Place{p}); !slices.Equal(got, []string{"chunk 1", "chunk 2", "chunk 3"}) {
		t.Errorf("the slots are named %q, want chunk 1 to chunk 3", got)
	}
}

func TestNarratedLog(t *testing.T) {
	log := scene.Place{
		Title: "Log",
		Items: []scene.Item{{Text: "1", Look: scene.Applied}, {Text: "2"}, {Text: "3", Uncommitted: true}},
		Marks: []scene.Mark{{Label: "committed 2", Through: 2}},
	}
	drawing := scene.Scene{Nodes: []scene.Node{{Key: "a", Places: []scene.Place{log}}, {Key: "b", Places: []scene.Place{log}}}}
	for isIntroduced, want := range map[bool][]string{true: {"applied", "committed", "stored"}, false: {"applied", "", "stored"}} {
		o := Options{Discussed: func(scene.Place) bool { return true }, BlankMark: func(scene.Mark) bool { return !isIntroduced }}
		table := newRenderer(Sample(drawing, drawing, ""), o).newShownTable()
		var got []string
		for _, entry := range table.sections[0].columns[0].cells[0].place.rows[0] {
			got = append(got, entry.word.text)
		}
		if !slices.Equal(got, want) {
			t.Errorf("the entries say %q, want %q", got, want)
		}
	}
}
