package export_test

import (
	"runtime"
	"testing"

	"interleave/engine"
	"interleave/engine/export"
)

func liveBytes() int {
	runtime.GC()
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	return int(memory.HeapAlloc)
}

// A step adds a few pieces of its markup to a saved page. They must not keep the rest of that markup in memory.
func TestSavedPageHoldsLittleMoreThanItsSize(t *testing.T) {
	const steps = 600
	a := openedRun(t, fleetLog(12, steps))
	described := 0
	onWords := func() { described++ }
	watched := watchedMachine{a.Setup.Machine(), func() { onWords() }}
	a.Scenario.Build = func(engine.Setup) engine.Machine { return watched }
	html, _ := export.Find("html")
	size := len(write(t, html, export.Source{At: a}).Content)

	left := described
	before := liveBytes()
	held := 0
	onWords = func() {
		left--
		if left%100 == 0 {
			held = max(held, liveBytes()-before)
		}
	}
	write(t, html, export.Source{At: a})
	if held > 2*size {
		t.Errorf("drawing a page of %d bytes holds %d, want at most twice as many", size, held)
	}
}
