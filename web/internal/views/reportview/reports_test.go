package reportview

import (
	"runtime/debug"
	"sync"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios"
)

// reports are shared by the tests that change none, so that each machine is built once.
var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

// These tests make much garbage and keep little, so fewer collections save time.
func init() { debug.SetGCPercent(400) }
