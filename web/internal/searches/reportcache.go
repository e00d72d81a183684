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
	once, _ := c.values.LoadOrStore(sc, sync.OnceValue(func() V {
		defer nameFailure(sc)
		return compute(sc)
	}))
	return once.(func() V)()
}

// nameFailure writes the scenario's ID into the failure of a model that panics. All callers get that one failure, and
// would otherwise write to it at the same time.
func nameFailure(sc *engine.Scenario) {
	reason := recover()
	if panicked, ok := reason.(*engine.Panic); ok {
		panicked.In(sc.ID)
	}
	if reason != nil {
		panic(reason)
	}
}
