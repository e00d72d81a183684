//go:build long

package growth

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"
)

// BenchmarkClickDuringExport steps through a log of 10,000 events, while another visitor asks for the saved page of a
// log of 100,000, which is refused. click-ratio is how much longer the median click then takes. It needs two idle cores.
func BenchmarkClickDuringExport(b *testing.B) {
	site := newSite(b)
	open := func(lines int) string {
		link, err := site.Open(input{file: join(lines, "\n", func(i int) string {
			return fmt.Sprintf(`{"time": %d, "node": "n%d", "event": "put", "f%d": %[1]d, "g": %[1]d}`, i, i%5, i%3)
		})}.files())
		must(b, err)
		return link
	}
	get := func(visitor, link string, want int) time.Duration {
		r := httptest.NewRequest(http.MethodGet, link, nil)
		r.RemoteAddr = visitor + ":1"
		w := httptest.NewRecorder()
		start := time.Now()
		site.ServeHTTP(w, r)
		if w.Code != want {
			b.Errorf("%s answers %d, want %d", link, w.Code, want)
		}
		return time.Since(start)
	}
	exported := open(100_000)
	clicked := open(10_000)
	get("192.0.2.1", exported, http.StatusOK)
	step := 0
	click := func() time.Duration {
		step++
		return get("192.0.2.2", fmt.Sprint(clicked, "?k=", step), http.StatusOK)
	}
	var usual, during, refusals []time.Duration
	for range b.N {
		for range 30 {
			usual = append(usual, click())
		}
		refused := make(chan time.Duration, 1)
		go func() { refused <- get("192.0.2.1", exported+"/export?format=html", http.StatusRequestEntityTooLarge) }()
		for len(refused) == 0 {
			during = append(during, click())
		}
		refusals = append(refusals, <-refused)
	}
	median := func(all []time.Duration) float64 { return slices.Sorted(slices.Values(all))[len(all)/2].Seconds() }
	b.ReportMetric(0, "ns/op") // it would include the preparation
	b.ReportMetric(median(during)/median(usual), "click-ratio")
	b.ReportMetric(1000*median(usual), "usual-click-ms")
	b.ReportMetric(median(refusals), "refusal-s")
}
