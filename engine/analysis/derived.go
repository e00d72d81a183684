package analysis

import "interleave/engine"

// The keys of [derive].
type (
	reorderedFor  struct{ setup engine.Setup }
	validOrderFor struct{ setup engine.Setup }
	beginsWith    struct{ preset string }
)

// derive returns a value that depends only on a run and a key. It computes the value once for all steps of the run,
// since a server caches the run. A nil run remembers nothing.
func derive[T any](run *ExtendedRun, key any, compute func() T) T {
	if run == nil || run.derived == nil {
		return compute()
	}
	if known, ok := run.derived.Load(key); ok {
		return known.(T)
	}
	value := compute()
	run.derived.Store(key, value)
	return value
}
