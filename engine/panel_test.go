package engine_test

import (
	"testing"

	"interleave/engine"
)

// TestCellPlace: a cell whose key ends like another one is not taken for it.
func TestCellPlace(t *testing.T) {
	v := engine.View{Panels: []engine.Panel{{Key: "om1", Tables: []engine.Table{{Cells: []engine.Cell{{Key: "b", Value: "1"}, {Key: "ab", Value: "2"}}}}}}}
	if c := (engine.CellPlace{Key: "om1/ab"}).In(&v); c.Value != "2" {
		t.Errorf("om1/ab is %q, want 2", c.Value)
	}
}
