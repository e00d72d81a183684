package searches

import (
	"testing"

	"interleave/engine"
	"interleave/engine/traceinfo"
)

// TestReportCacheSkipsUploads checks that the scenario of an opened file is not kept: the server forgets it.
func TestReportCacheSkipsUploads(t *testing.T) {
	opened := &engine.Scenario{Recording: &traceinfo.Recording{Origin: traceinfo.OriginTrace}}
	for sc, want := range map[*engine.Scenario]int{{}: 1, opened: 2} {
		var p ReportCache[int]
		computed := 0
		for range 2 {
			p.Get(sc, func(*engine.Scenario) int { computed++; return computed })
		}
		if computed != want {
			t.Errorf("from a file %v: computed %d times, want %d", sc.FromFile(), computed, want)
		}
	}
}
