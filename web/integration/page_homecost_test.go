//go:build long

package integration

import (
	"net/http"
	"runtime"
	"sync/atomic"
	"testing"

	"interleave/e2e/isolate"
	"interleave/engine"
	"interleave/scenarios"
	"interleave/web"
)

// TestFirstStartPageIsCheap limits the work for a newcomer's first page. Later requests hide it,
// since the runs are replayed once.
func TestFirstStartPageIsCheap(t *testing.T) {
	if !isolate.InOwnProcess(t) {
		return
	}
	const maxMegabytes = 60
	h := start(t, web.Config{Scenarios: scenarios.Verified()})
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	status := get(h, "/").StatusCode
	runtime.ReadMemStats(&after)
	allocated := (after.TotalAlloc - before.TotalAlloc) / 1e6
	t.Logf("the first start page allocates %d MB", allocated)
	if status != http.StatusOK || allocated >= maxMegabytes {
		t.Errorf("it answers %d; want 200, with less than %d MB", status, maxMegabytes)
	}
}

// TestFirstRunPageBuildsFewMachines fails if the page builds a machine for each replay, or reads all stored results.
func TestFirstRunPageBuildsFewMachines(t *testing.T) {
	const maxBuilds = 160
	s := engine.Find(scenarios.Verified(), "hdds-16810")
	var builds atomic.Int32
	build := s.Build
	s.Build = func(setup engine.Setup) engine.Machine {
		builds.Add(1)
		return build(setup)
	}
	status := get(start(t, web.Config{Scenarios: []*engine.Scenario{s}}), "/s/hdds-16810?p=report").StatusCode
	if status != http.StatusOK || builds.Load() > maxBuilds {
		t.Errorf("it answers %d after %d builds; want 200, after at most %d", status, builds.Load(), maxBuilds)
	}
}
