package address

import (
	"testing"

	"interleave/engine"
	"interleave/scenarios/hdds17458"
)

// A model may have gained a row since an older link was made. In the same revision, a digest that lacks a row belongs
// to another state.
func TestOnlyAnotherRevisionMayLackARow(t *testing.T) {
	s := hdds17458.Scenario()
	a := Address{Scenario: s, Setup: s.Default()}
	view := engine.Replay(a.Setup.Machine(), nil).View(0)
	var lastRow string
	for cell := range view.Cells() {
		lastRow = cell.Row()
	}
	digest := a.digestWithoutRow(view, lastRow)
	for revision, want := range map[int]bool{s.Revision - 1: true, s.Revision: false} {
		if got := a.Made(revision, digest).Meant(view); got != want {
			t.Errorf("for a link of revision %d without the row %q, Meant = %t in revision %d, want %t",
				revision, lastRow, got, s.Revision, want)
		}
	}
}
