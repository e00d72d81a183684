package stepview

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
)

// TestMembers: each member of a list is marked by itself, groups of words keep
// their gap, and " / " separates phrases. A word may stand for a phrase.
func TestMembers(t *testing.T) {
	cell := func(value string, phrases bool) engine.Cell {
		return engine.Cell{Value: value, List: true, Phrases: phrases}
	}
	for _, c := range []struct {
		old, now engine.Cell
		want     []Piece
	}{
		{cell("1 2", false), cell("2 3", false), []Piece{{Text: "2"}, {Text: "3", Mark: engine.Added}, {Text: "1", Mark: engine.Removed}}},
		{cell("1 / 2", false), cell("1 / 2", false), []Piece{{Text: "1"}, {Gap: true}, {Text: "2"}}},
		{cell("1", false), cell("empty", false), []Piece{{Text: "empty", None: true}, {Text: "1", Mark: engine.Removed}}},
		{cell("empty", false), cell("1", false), []Piece{{Text: "1", Mark: engine.Added}}},
		{cell("c1 t1", true), cell("c1 t1 / c2 t1", true), []Piece{{Text: "c1 t1"}, {Text: "c2 t1", Mark: engine.Added}}},
		{cell("1", false), engine.Cell{Value: "1 2", Says: "the first / the second", List: true}, []Piece{{Text: "the first"}, {Gap: true}, {Text: "the second", Mark: engine.Added}}},
	} {
		got := diffMembers(c.old, c.now)
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%q to %q (- want, + got)\n%s", c.old.Value, c.now.Value, diff)
		}
	}
}
