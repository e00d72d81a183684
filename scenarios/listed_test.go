package scenarios_test

import (
	"sync"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios"
)

// listed returns the scenarios for tests that do not change them.
var listed = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })
