package stepview

import (
	"sync"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios"
)

// reports returns the scenarios that the tests share. The first diagram of a new scenario replays all of its presets.
var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })
