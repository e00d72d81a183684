package searches

import (
	"testing"

	"interleave/engine"
)

// TestReportCacheSkipsUploads checks that the scenario of an opened file is not kept: the server forgets it.
func TestReportCacheSkipsUploads(t *testing.T) {
	for recorded, want := range map[string]int{"": 1, "TLC": 2} {
		var p ReportCache[int]
		sc := &engine.Scenario{Recorded: recorded}
		computed := 0
		for range 2 {
			p.Get(sc, func(*engine.Scenario) int { computed++; return computed })
		}
		if computed != want {
			t.Errorf("recorded by %q: computed %d times, want %d", recorded, computed, want)
		}
	}
}
