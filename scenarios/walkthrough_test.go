//go:build long

package scenarios_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
)

// releasedChapters are the names of chapters to which people have links.
var releasedChapters = map[string]string{
	"hdds-13086": "side-by-side order moves again compare both fix missed once-more summary turns gives-up",
	"hdds-16092": "cannot-start number wrong-moment writes starts-again twice loses-data fix update summary half rolling",
	"hdds-16804": "never-done order new-leader same-order old-order nothing-left counters ask-again patch summary tempting right-drop resent limit",
	"hdds-16810": "missing-piece copies claims d2-repairs d3-claims scm-believes hole-copied patch summary damaged-disk other-order never-raise limit",
	"hdds-16832": "nobody-can-write om1-starts om2-joins om3-joins om1-misses-writes download-fails om3-stops om1-restarts patch summary null-check patch-elsewhere waiting-download",
	"hdds-17458": "is-back same-list snapshots not-saved note tidies-up om1-deletes om2-asked came-back patch summary simple-fix half-fix costs for-ever",
	"hdds-17579": "no-such-key om1-creates om2-queues om2-leads om2-ready client-asks later restart patch summary shortest linearizable service limit",
}

func TestReleasedChaptersOpen(t *testing.T) {
	for id, names := range releasedChapters {
		contents, err := walkthrough.Open(engine.Find(listed(), id))
		if err != nil {
			t.Fatal(err)
		}
		for name := range strings.FieldsSeq(names) {
			if _, ok := walkthrough.Find(contents.Abouts, address.Chapter{Name: name}); !ok {
				t.Errorf("%s has no chapter %s any more: write \"was %s\" at the one that replaces it", id, name, name)
			}
		}
	}
}

// TestReaderMovesAndPatches checks that in the main part of each walkthrough the reader presses an
// event on the way to the bug, and later flips a switch to the patch, or tries it in an experiment.
func TestReaderMovesAndPatches(t *testing.T) {
	for id := range releasedChapters {
		s := engine.Find(listed(), id)
		w, err := walkthrough.Read(s)
		if err != nil {
			t.Fatal(err)
		}
		patched, _ := s.Named("patched")
		main := w.Chapters[:w.Main()]
		pressed := slices.IndexFunc(main, func(c walkthrough.Chapter) bool { return c.Move != nil && !c.Move.IsFlip() })
		hasPatch := func(u engine.Setup) bool {
			return slices.ContainsFunc(s.Switches, func(sw engine.Switch) bool {
				return sw.Version && u.Is(sw.Key, patched.Get(sw.Key)) && !s.Default().Is(sw.Key, patched.Get(sw.Key))
			})
		}
		patches := func(c walkthrough.Chapter) bool {
			if c.Experiment != nil {
				return slices.ContainsFunc(c.Experiment.Trials, func(trial walkthrough.Trial) bool { return hasPatch(trial.Address.Setup) })
			}
			return c.Move != nil && c.Move.IsFlip() && hasPatch(c.Move.At.Setup)
		}
		if pressed < 0 || !slices.ContainsFunc(main[pressed+1:], patches) {
			t.Errorf("%s: the main part needs a move with an event, and a later one with the patch switch", id)
		}
	}
}
