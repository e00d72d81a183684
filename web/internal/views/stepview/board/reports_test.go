package board

import (
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/scenarios"
	"interleave/web/internal/steprun/runtest"
)

// reports returns the scenarios that the tests share. The first diagram of a new scenario replays all of its presets.
var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

func parseLink(t *testing.T, link string) address.Address {
	t.Helper()
	return runtest.Parse(t, reports(), link)
}
