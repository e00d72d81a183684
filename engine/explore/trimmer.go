package explore

import (
	"slices"

	"interleave/engine/internal/yield"
)

// trimmer takes events out of a run.
type trimmer struct {
	// try replays events. It returns those that were needed, and whether they decide a property.
	try    func(events []int) (needed []int, ok bool)
	budget int // events that may still be replayed
}

// tryParts replays the concatenation of parts, and charges it to the budget.
func (t *trimmer) tryParts(parts ...[]int) (needed []int, ok bool) {
	yield.Pause()
	events := slices.Concat(parts...)
	t.budget -= len(events)
	return t.try(events)
}

// minimize removes ever smaller pieces of a run, until no single event can be removed.
func (t *trimmer) minimize(events []int) []int {
	for size := max(1, len(events)/2); size > 0; {
		less, cut := t.removePiece(events, size)
		if cut {
			events, size = less, max(1, min(size, len(less)/2))
			continue
		}
		size /= 2
	}
	return events
}

// removePiece removes the first piece of the given size that the run does not need, and reports
// whether there was one.
func (t *trimmer) removePiece(events []int, size int) (less []int, cut bool) {
	for from := 0; from < len(events) && t.budget > 0; from += size {
		if less, cut = t.tryParts(events[:from], events[min(from+size, len(events)):]); cut {
			return less, true
		}
	}
	return events, false
}

// removePairs removes two events at a time, such as a crash and its restart, which can only be
// removed together.
func (t *trimmer) removePairs(events []int) []int {
	const maxDistance = 32
	for i := 0; i < len(events); i++ {
		for j := i + 1; j < min(len(events), i+maxDistance) && t.budget > 0; j++ {
			if less, ok := t.tryParts(events[:i], events[i+1:j], events[j+1:]); ok {
				events, i = t.minimize(less), -1
				break
			}
		}
	}
	return events
}
