package timeline

import "testing"

// The old place of a moved event must not take the number of another event with the same name.
func TestOldPlaceOfAMovedEventHasNoNumber(t *testing.T) {
	eachRandomRun(t, 5, func(t *testing.T, link string, r *Run) {
		for _, e := range r.Events {
			d := drawingOf(e.Step, r)
			d.Strips = []Strip{{Result: r, ResultStep: e.Step}}
			for _, n := range namesOf(d.layOut()) {
				if n.isTrace && n.number >= 0 {
					t.Errorf("%s, moving step %d: the old place of %q has the number %d, want none", link, e.Step, n.Name, n.number)
				}
			}
		}
	})
}
