package replays

import (
	"fmt"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/reorder"
	"interleave/engine/resolve"
)

// Resolve is like [resolve.Address], with cached runs and strips.
func (c *Cache) Resolve(a address.Address) resolve.Run {
	return resolve.CachedAddress(c.CachedOnly(), c.strips, a)
}

func (c *Cache) strips(a address.Address, run *analysis.ExtendedRun, compute func() []reorder.Strip) []reorder.Strip {
	subject := Subject{Setup: a.Setup, Extended: run, Topic: fmt.Sprint("strips ", a.Step)}
	return Summary(c, subject, a.Schedule, compute)
}
