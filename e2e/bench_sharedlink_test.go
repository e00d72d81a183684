//go:build browser

package e2e_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/klauspost/compress/gzhttp"
	"golang.org/x/time/rate"
)

// slowLine is a response that shares a line with all others of its host.
type slowLine struct {
	http.ResponseWriter
	request *http.Request
	limit   *rate.Limiter
	sent    *atomic.Int64
}

func (l slowLine) Write(b []byte) (n int, err error) {
	for n < len(b) && err == nil {
		packet := b[n:min(len(b), n+l.limit.Burst()/4)]
		if err = l.limit.WaitN(l.request.Context(), len(packet)); err == nil {
			_, err = l.ResponseWriter.Write(packet)
			n += len(packet)
			l.sent.Add(int64(len(packet)))
		}
	}
	return n, err
}

// slowHost serves a site with gzip, 40 ms of latency and the cache header of GitHub Pages. Chromium's
// own throttling would leave the service worker out.
func slowHost(b *testing.B, dir string, megabits float64) (base string, sent *atomic.Int64) {
	worker, err := os.ReadFile(filepath.Join(dir, "worker.js"))
	if err != nil {
		b.Fatal(err)
	}
	prefix := strings.TrimSuffix(string(regexp.MustCompile(`"base":"\w+://[^/"]+([^"]*)"`).FindSubmatch(worker)[1]), "/")
	files := gzhttp.GzipHandler(http.StripPrefix(prefix, http.FileServer(http.Dir(dir))))
	limit := rate.NewLimiter(rate.Limit(megabits*1e6/8), 16<<10)
	sent = new(atomic.Int64)
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		time.Sleep(40 * time.Millisecond)
		r.Header.Set("Accept-Encoding", "gzip")
		w.Header().Set("Cache-Control", "max-age=600")
		files.ServeHTTP(slowLine{w, r, limit, sent}, r)
	}))
	b.Cleanup(host.Close)
	return host.URL + prefix, sent
}

// secondsToState opens a link, and returns the time until a page with a state is painted.
func secondsToState(tb *tab, link string) float64 {
	const painted = `(performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? -Infinity) + performance.timeOrigin`
	began := time.Now()
	tb.open(link)
	tb.awaits("a painted state", func() bool {
		return eval[bool](tb, `!!document.querySelector("#view[data-digest]") && `+painted+` > 0`)
	})
	return (eval[float64](tb, painted) - float64(began.UnixMilli())) / 1000
}

// BenchmarkSharedLink measures how long a reader with an empty profile waits for the state of a link.
// VIZ_SITES lists folders that viz site has written, in the format of PATH. Run it with -benchtime=1x.
func BenchmarkSharedLink(b *testing.B) {
	links := [][2]string{{"failure", "k=15&p=report"}, {"patched", "a=5&p=patched"}, {"export", "m=3.8&d=96ba&p=report"}}
	for _, megabits := range []float64{10, 1.6} {
		for i, link := range links {
			for site, dir := range filepath.SplitList(os.Getenv("VIZ_SITES")) {
				b.Run(fmt.Sprintf("%gMbit/%s/site%d", megabits, link[0], site+1), func(b *testing.B) {
					base, sent := slowHost(b, dir, megabits)
					tb := newTab(b, scriptOn)
					tb.hurries = true
					b.ReportMetric(0, "ns/op")
					b.ReportMetric(secondsToState(tb, at(base, link[1])), "s-to-state")
					if i > 0 {
						return
					}
					tb.hurries = false
					tb.wait("html[data-live]")
					b.ReportMetric(float64(sent.Load())/1e6, "MB")
					tb.open(base + "/worker.js") // it has no script that would start the worker again
					tb.stopWorker()
					b.ReportMetric(secondsToState(tb, at(base, link[1])), "s-second-visit")
				})
			}
		}
	}
}

// BenchmarkFirstStep measures the first two steps that the engine of a static site computes after a shared link has
// opened. The reader looks for two seconds, or steps at once. It takes VIZ_SITES as [BenchmarkSharedLink] does.
func BenchmarkFirstStep(b *testing.B) {
	for _, look := range []time.Duration{2 * time.Second, 0} {
		for site, dir := range filepath.SplitList(os.Getenv("VIZ_SITES")) {
			b.Run(fmt.Sprintf("after-%s/site%d", look, site+1), func(b *testing.B) {
				base, _ := slowHost(b, dir, 1000)
				var first, second float64
				for b.Loop() {
					tb := newTab(b, scriptOn)
					tb.hurries = true
					openLive(tb, base+"/s/hdds-17579?p=report")
					time.Sleep(look)
					first += millisToStepBack(tb)
					second += millisToStepBack(tb)
				}
				b.ReportMetric(0, "ns/op")
				b.ReportMetric(first/float64(b.N), "ms-first")
				b.ReportMetric(second/float64(b.N), "ms-second")
			})
		}
	}
}

// millisToStepBack clicks Back, and returns the time until the page has another step.
func millisToStepBack(tb *tab) float64 {
	return awaitMillis(tb, `(async () => {
		const stepped = new Promise(r => new MutationObserver((_, o) => { o.disconnect(); r(); })
			.observe(document.getElementById("view"), {attributeFilter: ["data-step"]}));
		const began = performance.now();
		document.getElementById("go-back").click();
		await stepped;
		return performance.now() - began;
	})()`)
}
