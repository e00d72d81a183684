package address

import "strconv"

// Part is the former name of Key.
//
// Deprecated: use Key.
type Part = Key

// Parts lists the parts of an address.
//
// Deprecated: use Keys.
func Parts() []Part { return Keys() }

// ReplayedNote returns the part of a query that makes the page say that another version has changed the run
// from a step on.
//
// Deprecated: pages show the change itself, so leave this part out. Links that have it still get their notice.
func ReplayedNote(step int) string { return replayedKey + "=" + strconv.Itoa(step) }
