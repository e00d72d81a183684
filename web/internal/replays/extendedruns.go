package replays

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/web/internal/searches"
)

// maxExtendedRuns is the number of extended runs that the cache keeps.
const maxExtendedRuns = 256

// extendedRunCache holds the most recently used extended runs.
type extendedRunCache struct {
	mu      sync.Mutex
	entries []*extendedRunEntry // the most recently used is last
}

type extendedRunEntry struct {
	setup    engine.Setup
	schedule engine.Schedule
	steps    int
	extended *analysis.ExtendedRun // guarded by the cache's mutex
}

// knownExtendedRun returns a run with its tail, or nil for an opened file. It never searches: the
// result is pending unless searchExtendedRun has finished.
func (ca *Cache) knownExtendedRun(setup engine.Setup, schedule engine.Schedule) *analysis.ExtendedRun {
	if setup.Scenario().FromFile() {
		return nil
	}
	return ca.extendedRuns.extendedRunOf(ca.extendedRunEntry(setup, schedule))
}

// searchExtendedRun returns the extended run after its search, or nil for an opened file. It searches in
// the cache's queue, and its errors are those of [searches.Do].
func (ca *Cache) searchExtendedRun(
	ctx context.Context,
	mode searches.Mode,
	setup engine.Setup,
	schedule engine.Schedule,
) (*analysis.ExtendedRun, error) {
	if setup.Scenario().FromFile() {
		return nil, nil
	}
	c := &ca.extendedRuns
	e := ca.extendedRunEntry(setup, schedule)
	if f := c.extendedRunOf(e); !f.IsPending {
		return f, nil
	}
	return searches.Do(ctx, ca.Queue, mode, e, func(ctx context.Context) (*analysis.ExtendedRun, error) {
		searched, err := c.extendedRunOf(e).Search(ctx)
		if err != nil {
			return nil, err
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		e.extended = searched
		return searched, nil
	})
}

// extendedRunEntry returns the entry of a run, and adds it if there is none.
func (ca *Cache) extendedRunEntry(setup engine.Setup, schedule engine.Schedule) *extendedRunEntry {
	if e := ca.extendedRuns.findOrAdd(setup, schedule, nil); e != nil {
		return e
	}
	f := ca.extendedRuns.deriveFromTail(setup, schedule)
	if f == nil {
		f = analysis.Extend(ca.Replay, setup, schedule)
	}
	return ca.extendedRuns.findOrAdd(setup, schedule, &extendedRunEntry{setup, schedule, len(f.Trace.Steps), f})
}

// deriveFromTail looks for a cached run that schedule continues with steps of that run's tail, and derives the
// extended run of schedule from it. It returns nil if there is no such run.
func (c *extendedRunCache) deriveFromTail(setup engine.Setup, schedule engine.Schedule) (entered *analysis.ExtendedRun) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range slices.Backward(c.entries) {
		if e.setup != setup || entered != nil && e.extended.IsPending {
			continue
		}
		entered = cmp.Or(e.extended.Enter(schedule), entered)
		if entered != nil && !entered.IsPending {
			break
		}
	}
	return entered
}

func (c *extendedRunCache) extendedRunOf(e *extendedRunEntry) *analysis.ExtendedRun {
	c.mu.Lock()
	defer c.mu.Unlock()
	return e.extended
}

// findOrAdd returns the entry of a run. If there is none, it adds and returns fresh, which may be
// nil.
func (c *extendedRunCache) findOrAdd(setup engine.Setup, schedule engine.Schedule, fresh *extendedRunEntry) *extendedRunEntry {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, e := range slices.Backward(c.entries) {
		if e.setup == setup && slices.Equal(e.schedule, schedule) {
			c.entries = append(slices.Delete(c.entries, i, i+1), e)
			return e
		}
	}
	if fresh == nil {
		return nil
	}
	first := len(c.entries)
	steps := fresh.steps
	for first > 0 && len(c.entries)-first+1 < maxExtendedRuns && steps+c.entries[first-1].steps <= maxSteps {
		first--
		steps += c.entries[first].steps
	}
	c.entries = append(slices.Delete(c.entries, 0, first), fresh)
	return fresh
}
