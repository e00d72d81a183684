package engine_test

import (
	"testing"

	"interleave/engine"
)

// A CellPlace finds the cell with exactly its key, even if another cell's key is a suffix of that key.
func TestCellPlace(t *testing.T) {
	table := engine.Table{Cells: []engine.Cell{{Key: "b", Value: "1"}, {Key: "ab", Value: "2"}}}
	v := engine.View{Panels: []engine.Panel{{Key: "om1", Tables: []engine.Table{table}}}}
	if c := (engine.CellPlace{Key: "om1/ab"}).In(&v); c.Value != "2" {
		t.Errorf("om1/ab is %q, want 2", c.Value)
	}
}
