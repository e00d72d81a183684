package pictureview

import (
	"bytes"
	"image"
	"slices"
	"testing"

	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

func keysOf(sections [][]diagram.Column) (keys []string) {
	for _, section := range sections {
		for _, c := range section {
			keys = append(keys, c.Key)
		}
		keys = append(keys, "/")
	}
	return keys
}

func TestDivergedColumnGetsTheRoom(t *testing.T) {
	got := keysOf(chooseSections([]diagram.Column{
		{Key: "log", Sign: "= same", SignKind: diagram.SignOfNoConcern, Width: 20, IsFirst: true},
		{Key: "reply", Sign: "✕ diverged", SignKind: diagram.SignOfDivergence, Width: 10, IsFirst: true},
	}, 25))
	if !slices.Equal(got, []string{"reply", "/"}) {
		t.Errorf("got %v, want only the reply", got)
	}
}

func TestFailureAndCauseGetTheirSections(t *testing.T) {
	flagged := func(flag scene.Flag) []scene.Place { return []scene.Place{{Items: []scene.Item{{Flag: flag}}}} }
	got := keysOf(chooseSections([]diagram.Column{
		{Key: "log", Width: 5, IsFirst: true},
		{Key: "cache", Width: 20, Places: flagged(scene.Cause)},
		{Key: "reply", Width: 20, Places: flagged(scene.Harm)},
	}, 25))
	if want := []string{"cache", "/", "reply", "/"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestColumnHoldsItsLongestWord(t *testing.T) {
	const word = "NullPointerException"
	p := newPen()
	c := p.fitColumn(diagram.Column{Width: 8, Places: []scene.Place{{Items: []scene.Item{{Text: word, Flag: scene.Harm}}}}})
	available := int(c.Width*smallest) - 3*gap
	need := p.measure(style{bold, smallest, ink}, "✕ "+word)
	if available < need {
		t.Errorf("the failure has %d pixels, and needs %d", available, need)
	}
}

func TestLogEndsAtItsLastEntry(t *testing.T) {
	entry := scene.Item{Text: "stored"}
	free := scene.Item{Look: scene.Absent}
	log := newPen().fitColumn(diagram.Column{IsLog: true, Heads: []string{"1", "2", "3"}, Places: []scene.Place{
		{Items: []scene.Item{entry, entry, free}}, {Items: []scene.Item{entry, free, free}},
	}})
	if len(log.Heads) != 2 || len(log.Places[0].Items) != 2 || len(log.Places[1].Items) != 2 {
		t.Errorf("got %+v, want two slots in each row", log)
	}
}

func TestNarrowColumnCutsNoWord(t *testing.T) {
	p := newPen()
	small := style{regular, smallest, ink}
	for _, c := range []struct {
		column  diagram.Column
		longest string // the line that each slot must hold
	}{
		{
			column:  diagram.Column{Heads: []string{"snapshot of b"}, Places: []scene.Place{{Items: []scene.Item{{Text: "no"}}}}},
			longest: "snapshot",
		},
		{
			column:  diagram.Column{Places: []scene.Place{{Items: []scene.Item{{Text: "exists (until flush)"}}}}},
			longest: "exists (until",
		},
		{
			column:  diagram.Column{IsLog: true, Heads: []string{"1"}, Places: []scene.Place{{Items: []scene.Item{{Text: "committed"}}}}},
			longest: "committed",
		},
	} {
		available := int(p.fitColumn(c.column).Width*smallest) - 2*gap
		need := p.measure(small, c.longest)
		if available < need {
			t.Errorf("%q has %d pixels, and needs %d", c.longest, available, need)
		}
	}
}

func TestNarrowColumnKeepsItsSign(t *testing.T) {
	const available, height = 160, 100
	p := newPen()
	p.img = image.NewRGBA(box{0, 0, available, height}.pixels())
	p.drawCaptions(0, []int{0, available}, []diagram.Column{{Title: "Table cache", Sign: "✕ diverged", SignKind: diagram.SignOfDivergence}})
	if !bytes.Contains(p.img.Pix, []byte{red.R, red.G, red.B, red.A}) {
		t.Error("the caption has nothing red")
	}
}
