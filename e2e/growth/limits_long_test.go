//go:build long

package growth

import (
	"runtime"
	"slices"
	"testing"

	"interleave/e2e/isolate"
)

func TestTerminalStreamsLargeExport(t *testing.T) {
	if !isolate.InOwnProcess(t) {
		return
	}
	r := throughTerminal(t, fleetLog())("itf")
	if r.refusal != "" || r.size < 300e6 {
		t.Fatalf("the export has %d bytes and the error %q, want over 300 MB", r.size, r.refusal)
	}
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	if memory.Sys > 500<<20 {
		t.Errorf("the process has taken %d MiB, want at most 500", memory.Sys>>20)
	}
}

func TestSavedPageGrowsWithItsSize(t *testing.T) {
	for _, s := range allShapes() {
		if !slices.Contains([]string{"procs", "keys", "ring"}, s.name) {
			continue
		}
		costPerByte := func(size int) float64 {
			export := throughTerminal(t, s.build(size))
			var r result
			cost := allocated(func() { r = export("html") })
			if r.refusal != "" {
				t.Fatal(r.refusal)
			}
			return float64(cost) / float64(r.size)
		}
		small, large := costPerByte(s.small), costPerByte(10*s.small)
		if large > 2*small {
			t.Errorf("%s: a byte of the page allocates %.0f bytes, and %.0f in a page for ten times the input; want at most twice as many", s.name, small, large)
		}
	}
}
