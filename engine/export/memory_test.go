package export_test

import (
	"runtime"
	"testing"

	"interleave/engine"
	"interleave/engine/export"
)

func liveBytes() int {
	runtime.GC()
	runtime.GC() // a sync.Pool keeps its buffers for one collection
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	return int(memory.HeapAlloc)
}

// A step adds a few pieces of its markup to a saved page. They must not keep the rest of that markup in memory.
func TestSavedPageHoldsNoWholeMarkups(t *testing.T) {
	const steps = 600
	a := openedRun(t, logOf(steps, uniqueLine))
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
	if held > 4*size { // the replay and the list of steps take twice the size, and whole markups would take seven times
		t.Errorf("drawing a page of %d bytes holds %d, want at most four times as many", size, held)
	}
}

// The clocks of this log have 25 MB together. Each process needs only its own, and that of the message on its way.
func TestShiVizHoldsOnlyTheClocksThatItNeeds(t *testing.T) {
	a := openedRun(t, relayLog(300, 10_000))
	shiviz, _ := export.Find("shiviz")
	before := liveBytes()
	var held, size, lines int
	w := writerFunc(func(line []byte) {
		size += len(line)
		lines++
		if lines%3000 == 0 {
			held = max(held, liveBytes()-before)
		}
	})
	if _, err := shiviz.Write(t.Context(), w, export.Source{At: a}); err != nil {
		t.Fatal(err)
	}
	if held > size/2 {
		t.Errorf("writing %d bytes holds %d, want at most half as many", size, held)
	}
}
