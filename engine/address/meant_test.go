package address_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

// A model may have gained a row since an older link was made. In the same revision, a digest that lacks a row belongs
// to another state.
func TestOnlyAnotherRevisionMayLackARow(t *testing.T) {
	s := engine.Find(all, "hdds-17458")
	a := address.Address{Scenario: s, Setup: s.Default()}
	view := engine.Replay(a.Setup.Machine(), nil).View(0)
	var lastRow string
	for cell := range view.Cells() {
		lastRow = cell.Row()
	}
	digest := digestWithoutRow(a, lastRow)
	if digest == a.DigestOf(view) {
		t.Fatalf("the digest is %s with and without the row %q, want two digests", digest, lastRow)
	}
	for revision, want := range map[int]bool{s.Revision - 1: true, s.Revision: false} {
		if got := a.Made(revision, digest).Meant(view); got != want {
			t.Errorf("for a link of revision %d without the row %q, Meant = %t in revision %d, want %t",
				revision, lastRow, got, s.Revision, want)
		}
	}
}

// digestWithoutRow returns the digest that the first state would have if the model lacked a row.
func digestWithoutRow(a address.Address, row string) string {
	view := engine.Replay(a.Setup.Machine(), nil).View(0)
	for p := range view.Panels {
		panel := &view.Panels[p]
		for i := range panel.Tables {
			table := &panel.Tables[i]
			table.Cells = slices.DeleteFunc(table.Cells, func(c engine.Cell) bool {
				return engine.Placed{Cell: &c, Panel: panel, Table: table}.Row() == row
			})
		}
	}
	return a.DigestOf(view)
}
