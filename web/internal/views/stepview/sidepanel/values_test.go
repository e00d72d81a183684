package sidepanel

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/scenarios"
	"interleave/web/internal/steprun/runtest"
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

// Beside its counterpart, a run's tables have each value that differs. A row is marked only if it has one.
func TestValuesShowEachDifference(t *testing.T) { testValuesOfPairs(t, scenarios.All()[:1]) }

func testValuesOfPairs(t *testing.T, all []*engine.Scenario) {
	for _, s := range enginetest.ReuseMachines(all) {
		replayer := runtest.New(t, s)
		for _, a := range replayer.Comparisons() {
			first := replayer.Known().Run(a)
			checkDifferences(t, a, newValues(first, first.SecondRun()))
		}
	}
}

func checkDifferences(t *testing.T, a address.Address, values Values) {
	t.Helper()
	first := engine.Replay(a.Setup.Machine(), a.Schedule).View(a.Step)
	second := engine.Replay(a.Second.Machine(), a.Schedule).View(a.Step)
	differ := map[string]bool{}
	for x := range first.Cells() {
		if y, ok := second.Cell(x.Full()); ok && y.Value != x.Value {
			differ[x.Full()] = true
		}
	}
	shown := map[string]bool{}
	for _, table := range values.Boards {
		for _, row := range table.Rows {
			want := false
			for _, c := range row.Shown {
				want = want || differ[c.Key]
				shown[c.Key] = true
			}
			if row.Differs != want {
				t.Errorf("%s: the row %q is marked: %v, and its values differ: %v", a, row.Label(), row.Differs, want)
			}
		}
	}
	for key := range differ {
		if !shown[key] || !shown["b:"+key] {
			t.Errorf("%s: %s differs, and is not in the tables for both runs", a, key)
		}
	}
}
