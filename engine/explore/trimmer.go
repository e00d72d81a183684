package explore

import (
	"slices"

	"interleave/engine/internal/yield"
)

// trimmer shortens a run by removing events that its result does not need.
type trimmer struct {
	// try replays events. It returns those that were needed, and whether they still violate or meet
	// the property.
	try        func(events []int) (needed []int, ok bool)
	eventsLeft int // events that may still be replayed
}

// replayParts replays the concatenation of parts, and subtracts its length from t.eventsLeft. It
// returns the events that were needed, and whether they still violate or meet the property.
func (t *trimmer) replayParts(parts ...[]int) (needed []int, ok bool) {
	yield.Pause()
	events := slices.Concat(parts...)
	t.eventsLeft -= len(events)
	return t.try(events)
}

// minimize returns events without the pieces that are not needed to violate or meet the property. It
// tries ever smaller pieces, until no single event can be removed or t.eventsLeft is used up.
func (t *trimmer) minimize(events []int) []int {
	for size := max(1, len(events)/2); size > 0; {
		shorter, cut := t.removePiece(events, size)
		if cut {
			events = shorter
			size = max(1, min(size, len(shorter)/2))
			continue
		}
		size /= 2
	}
	return events
}

// removePiece returns events without the first piece of the given size that is not needed to violate
// or meet the property. If it finds none within t.eventsLeft, it returns events and false.
func (t *trimmer) removePiece(events []int, size int) (shorter []int, cut bool) {
	for from := 0; from < len(events) && t.eventsLeft > 0; from += size {
		shorter, cut = t.replayParts(events[:from], events[min(from+size, len(events)):])
		if cut {
			return shorter, true
		}
	}
	return events, false
}

// removePairs returns events without the pairs that are not needed to violate or meet the property,
// but can only be removed together, such as a crash and its restart.
func (t *trimmer) removePairs(events []int) []int {
	const maxDistance = 32
	for i := 0; i < len(events); i++ {
		for j := i + 1; j < min(len(events), i+maxDistance) && t.eventsLeft > 0; j++ {
			if shorter, ok := t.replayParts(events[:i], events[i+1:j], events[j+1:]); ok {
				events = t.minimize(shorter)
				i = -1
				break
			}
		}
	}
	return events
}
