// Package turns defines the order of events in a tail: what happens if a system is left alone.
// Extended runs and random runs both follow it.
package turns

import (
	"slices"

	"interleave/engine"
)

// Order is the cycle of a machine's fair events.
type Order struct {
	twice []int // the events two times over, so that each round is a slice
}

// Of returns the order of a machine.
func Of(m engine.Machine) Order {
	fair := engine.Fair(m.Events())
	return Order{slices.Concat(fair, fair)}
}

// After returns one round of the fair events, in the order in which they get their turn after an event. event may
// be -1. The order depends on nothing else, so a reader who steps into a tail still sees the rest of the same
// tail. Callers must not modify the result.
func (o Order) After(event int) []int {
	count := len(o.twice) / 2
	first := 0
	if i, isFair := slices.BinarySearch(o.twice[:count], event); isFair {
		first = i + 1
	}
	return o.twice[first : first+count : first+count]
}
