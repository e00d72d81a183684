package replays

import (
	"slices"
	"sync"

	"interleave/engine"
)

// prefixCache caches one value for the start and for each event of a schedule. A value depends
// only on the key and the events so far, so schedules share the values of their common prefix.
type prefixCache[K comparable, T any] struct {
	maxValues int // limit on the values of all entries together

	mu      sync.Mutex
	entries []entry[K, T] // the most recently used is last
}

type entry[K comparable, T any] struct {
	setup    K
	schedule engine.Schedule
	values   []T
}

// get returns the values of a schedule. rest extends the cached prefix, and must not modify it. No
// lock is held meanwhile, and nothing is cached if rest panics.
func (c *prefixCache[K, T]) get(setup K, schedule engine.Schedule, rest func(known []T) []T) []T {
	known := c.longestPrefix(setup, schedule)
	if len(known) > len(schedule) {
		return known
	}
	all := rest(known)
	c.put(entry[K, T]{setup, schedule, all})
	return all
}

// longestPrefix returns the values of the longest cached prefix of a schedule, or nil.
func (c *prefixCache[K, T]) longestPrefix(setup K, schedule engine.Schedule) []T {
	c.mu.Lock()
	defer c.mu.Unlock()
	at := -1
	longest := -1
	for i, r := range c.entries {
		if r.setup != setup {
			continue
		}
		if n := CommonLength(r.schedule, schedule); n > longest {
			at = i
			longest = n
		}
	}
	if at < 0 {
		return nil
	}
	r := c.entries[at]
	if longest == len(schedule) { // an exact match counts as a use, and a mere prefix does not
		c.entries = append(slices.Delete(c.entries, at, at+1), r)
	}
	return slices.Clip(r.values[:longest+1])
}

// put adds an entry in place of its prefixes, and evicts the least recently used entries.
func (c *prefixCache[K, T]) put(new entry[K, T]) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries = slices.DeleteFunc(c.entries, func(r entry[K, T]) bool {
		return r.setup == new.setup && CommonLength(r.schedule, new.schedule) == len(r.schedule)
	})
	c.entries = append(c.entries, new)
	first := len(c.entries) - 1 // the newest stays, however long it is
	size := len(new.values)
	for first > 0 && size+len(c.entries[first-1].values) <= c.maxValues {
		first--
		size += len(c.entries[first].values)
	}
	c.entries = slices.Delete(c.entries, 0, first)
}

// CommonLength returns the number of events with which both schedules begin.
func CommonLength(a, b engine.Schedule) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
