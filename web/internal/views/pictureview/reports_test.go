package pictureview

import (
	"runtime/debug"
	"sync"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios"
)

// These tests make much garbage and keep little, so fewer collections save time.
func init() { debug.SetGCPercent(400) }

var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

// report returns a report that all tests share, with what the program has cached about it. No test may change it.
func report(id string) *engine.Scenario { return engine.Find(reports(), id) }
