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

// attempt replays the parts of a run one after another.
func (t *trimmer) attempt(parts ...[]int) (needed []int, ok bool) {
	yield.Pause()
	events := slices.Concat(parts...)
	t.budget -= len(events)
	return t.try(events)
}

// minimal takes out ever smaller pieces until no single event can be missed.
func (t *trimmer) minimal(events []int) []int {
	for size := max(1, len(events)/2); size > 0; {
		less, cut := t.without(events, size)
		if cut {
			events, size = less, max(1, min(size, len(less)/2))
			continue
		}
		size /= 2
	}
	return events
}

// without leaves out the first piece of a size that can be missed.
func (t *trimmer) without(events []int, size int) (less []int, cut bool) {
	for from := 0; from < len(events) && t.budget > 0; from += size {
		if less, cut = t.attempt(events[:from], events[min(from+size, len(events)):]); cut {
			return less, true
		}
	}
	return events, false
}

// withoutPairs takes out two events at a time, such as a crash and its restart, which can only
// be missed together.
func (t *trimmer) withoutPairs(events []int) []int {
	const maxDistance = 32
	for i := 0; i < len(events); i++ {
		for j := i + 1; j < min(len(events), i+maxDistance) && t.budget > 0; j++ {
			if less, ok := t.attempt(events[:i], events[i+1:j], events[j+1:]); ok {
				events, i = t.minimal(less), -1
				break
			}
		}
	}
	return events
}
