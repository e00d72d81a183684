package stepview

import (
	"testing"

	"interleave/engine"
)

// TestOpenRows: rows in which replicas differ are open, and the others are closed. Where none
// differs they are open, so no table is empty.
func TestOpenRows(t *testing.T) {
	row := func(key string, differs bool) Row {
		return Row{Row: engine.Row{Key: key, Differs: differs, Cells: make([]engine.Cell, 2)}}
	}
	for _, c := range []struct {
		differs []bool
		open    int
	}{{[]bool{false, true, false}, 1}, {[]bool{false, false}, 2}} {
		b := Board{Panels: make([]engine.Panel, 2)}
		for i, differs := range c.differs {
			b.Rows = append(b.Rows, row(string(rune('a'+i)), differs))
		}
		p := Page{Run: &Run{}, Boards: []Board{b}}
		p.close()
		if got := len(p.Boards[0].Rows); got != c.open {
			t.Errorf("of rows that differ or not (%v) %d are open, want %d", c.differs, got, c.open)
		}
	}
}
