package growth

import (
	"net/http"
	"runtime"
	"strings"
	"testing"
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
