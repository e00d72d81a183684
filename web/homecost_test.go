package web_test

import (
	"net/http"
	"runtime"
	"testing"

	"interleave/scenarios"
	"interleave/web"
)

// TestFirstStartPageIsCheap limits the work for a newcomer's first page. Later requests hide it,
// since the pictures are drawn once.
func TestFirstStartPageIsCheap(t *testing.T) {
	if !alone(t) {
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
