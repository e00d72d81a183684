package searches

import (
	"sync"

	"interleave/engine"
)

// ReportCache computes a value once for each report. The zero value is ready to use.
type ReportCache[V any] struct{ values sync.Map }

// Get returns the value for a scenario, and calls compute if it is not cached.
func (c *ReportCache[V]) Get(sc *engine.Scenario, compute func(*engine.Scenario) V) V {
	if sc.FromFile() {
		return compute(sc) // caching would keep an evicted upload alive
	}
	once, _ := c.values.LoadOrStore(sc, sync.OnceValue(func() V { return compute(sc) }))
	return once.(func() V)()
}
