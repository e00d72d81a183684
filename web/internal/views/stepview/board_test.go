package stepview

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
)

// When a list changes, each member is marked as added or removed on its own. A " / " is a gap in a list of
// words, and a separator in a list of phrases. If the cell has Says, its phrases are shown instead of the
// words.
func TestMembers(t *testing.T) {
	cell := func(value string, phrases bool) engine.Cell {
		return engine.Cell{Value: value, List: true, Phrases: phrases}
	}
	for _, c := range []struct {
		old, now engine.Cell
		want     []Piece
	}{
		{
			old:  cell("1 2", false),
			now:  cell("2 3", false),
			want: []Piece{{Text: "2"}, {Text: "3", Mark: engine.Added}, {Text: "1", Mark: engine.Removed}},
		},
		{old: cell("1 / 2", false), now: cell("1 / 2", false), want: []Piece{{Text: "1"}, {Gap: true}, {Text: "2"}}},
		{
			old:  cell("1", false),
			now:  cell("empty", false),
			want: []Piece{{Text: "empty", None: true}, {Text: "1", Mark: engine.Removed}},
		},
		{old: cell("empty", false), now: cell("1", false), want: []Piece{{Text: "1", Mark: engine.Added}}},
		{
			old:  cell("c1 t1", true),
			now:  cell("c1 t1 / c2 t1", true),
			want: []Piece{{Text: "c1 t1"}, {Text: "c2 t1", Mark: engine.Added}},
		},
		{
			old:  cell("1", false),
			now:  engine.Cell{Value: "1 2", Says: "the first / the second", List: true},
			want: []Piece{{Text: "the first"}, {Gap: true}, {Text: "the second", Mark: engine.Added}},
		},
	} {
		got := diffMembers(c.old, c.now)
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%q to %q (- want, + got)\n%s", c.old.Value, c.now.Value, diff)
		}
	}
}
