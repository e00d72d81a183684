package walkthroughview

import (
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web/internal/replays"
)

// eachChapter calls check with each chapter of each report, before the reader's turn.
func eachChapter(t *testing.T, check func(l shownChapter)) {
	t.Helper()
	view := View{Replays: replays.New(), OnPanic: func(f *engine.Panic) { t.Error(f) }, pictures: &knownPictures}
	for _, s := range reports {
		whole, err := readWalkthrough(s)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range whole.Chapters {
			check(view.newShownChapter(whole, address.Chapter{Scenario: s, Name: c.Name}))
		}
	}
}

// TestPatchCode checks that each flip of a switch has its diff, and no open question has one.
func TestPatchCode(t *testing.T) {
	eachChapter(t, func(l shownChapter) {
		if l.Asks() && l.patchCode() != nil {
			t.Errorf("%s shows code beside its question", l.addr)
		}
		if l.Move != nil && l.Move.IsFlip() && l.afterTurn().patchCode() == nil {
			t.Errorf("%s has no diff", l.addr)
		}
	})
}
