//go:build long

package growth

import (
	"context"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"testing"
	"time"
)

// allocated returns how many bytes f allocates. Unlike its time, that does not depend on the machine.
func allocated(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

// fleetLog has 1.9 MB. As ITF, it has over 300 MB.
func fleetLog() input {
	return input{file: join(20_000, "\n", func(i int) string { return fleetLine(i, 0) })}
}

func TestServerRefusesLargeExport(t *testing.T) {
	export := throughServer(t, fleetLog())
	var r result
	size := allocated(func() { r = export("itf") })
	for _, want := range []string{http.StatusText(http.StatusRequestEntityTooLarge), "64 MiB", "viz export"} {
		if !strings.Contains(r.refusal, want) {
			t.Errorf("the refusal lacks %q: %q", want, r.refusal)
		}
	}
	if size > 200<<20 {
		t.Errorf("the refusal allocates %d MiB, want at most 200", size>>20)
	}
}

// A visitor has two slots of the queue. So its third export begins only when one of those that it has left has ended.
func TestServerStopsExportOfVisitorWhoLeft(t *testing.T) {
	site := newSite(t)
	run, err := site.Open(input{file: join(5000, "\n", func(i int) string { return fleetLine(i, 0) })}.files())
	must(t, err)
	get := func(ctx context.Context, query string) int {
		w := httptest.NewRecorder()
		site.ServeHTTP(w, httptest.NewRequestWithContext(ctx, http.MethodGet, run+"/export?"+query, nil))
		return w.Code
	}
	size := allocated(func() {
		for _, query := range []string{"format=html&k=1", "format=html&k=2"} {
			ctx, leave := context.WithTimeout(t.Context(), 100*time.Millisecond)
			get(ctx, query)
			leave()
		}
		if status := get(t.Context(), "format=mermaid"); status != http.StatusOK {
			t.Errorf("the third export has status %d, want 200", status)
		}
	})
	if size > 512<<20 { // two whole pages allocate over 1 GiB
		t.Errorf("the exports allocate %d MiB, want at most 512", size>>20)
	}
}
