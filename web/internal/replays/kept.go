package replays

import (
	"slices"
	"sync"

	"interleave/engine"
)

// kept has what follows from schedules: a value for the start and for each event, which
// depends on nothing but the setup, or the two that are compared, and the events so far.
// Schedules with the same beginning have the same values there.
type kept[K comparable, T any] struct {
	most int // values

	mu   sync.Mutex
	runs []entry[K, T] // the one that was asked for last is the last
}

type entry[K comparable, T any] struct {
	setup    K
	schedule engine.Schedule
	values   []T
}

// of gives the values of a schedule. What is not known, rest adds to the values of its
// beginning: it must not change them. Nothing is locked meanwhile, and where it panics
// nothing is kept.
func (k *kept[K, T]) of(setup K, schedule engine.Schedule, rest func(known []T) []T) []T {
	known := k.nearest(setup, schedule)
	if len(known) > len(schedule) {
		return known
	}
	all := rest(known)
	k.keep(entry[K, T]{setup, schedule, all})
	return all
}

// nearest are the values of the longest beginning of a schedule that is known; nil: not even
// the start is.
func (k *kept[K, T]) nearest(setup K, schedule engine.Schedule) []T {
	k.mu.Lock()
	defer k.mu.Unlock()
	at, longest := -1, -1
	for i, r := range k.runs {
		if r.setup != setup {
			continue
		}
		if n := common(r.schedule, schedule); n > longest {
			at, longest = i, n
		}
	}
	if at < 0 {
		return nil
	}
	r := k.runs[at]
	if longest == len(schedule) { // it was asked for, not only of use
		k.runs = append(slices.Delete(k.runs, at, at+1), r)
	}
	return slices.Clip(r.values[:longest+1])
}

// keep takes the values of a schedule in. Those of its beginnings are among them, and what
// was not asked for the longest time has to go.
func (k *kept[K, T]) keep(new entry[K, T]) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.runs = slices.DeleteFunc(k.runs, func(r entry[K, T]) bool {
		return r.setup == new.setup && common(r.schedule, new.schedule) == len(r.schedule)
	})
	k.runs = append(k.runs, new)
	first := len(k.runs) - 1 // the newest stays, however long it is
	size := len(new.values)
	for first > 0 && size+len(k.runs[first-1].values) <= k.most {
		first--
		size += len(k.runs[first].values)
	}
	k.runs = slices.Delete(k.runs, 0, first)
}

// common is the number of events with which both schedules begin.
func common(a, b engine.Schedule) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
