//go:build !js

package web

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"interleave/web/internal/httpx"

	"github.com/VictoriaMetrics/metrics"
	"github.com/go-chi/chi/v5/middleware"
)

// The metrics are written by VictoriaMetrics/metrics. It prints the same text as
// prometheus/client_golang, and adds 0.3 MB to the program in place of 2.9 MB.

// durationBuckets are the upper bounds of the histogram of response times, in seconds.
var durationBuckets = []float64{.001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10}

// WriteMetrics writes the metrics of the server and its process in the format of Prometheus.
// docs/deployment.md explains each name.
func (s *Site) WriteMetrics(w io.Writer) {
	waiting, running, ended := s.results.Stats()
	pageWaiting, pageRunning, pageEnded := s.queue.Stats()
	registry, pages := s.classes.Classrooms.Stats()
	for _, m := range []struct {
		name, kind, help string
		value            int
	}{
		{"viz_sockets", "gauge", "Pages that are connected.", s.sockets.Count()},
		{"viz_rooms", "gauge", "Classes that somebody is in, or was minutes ago.", registry},
		{"viz_room_pages", "gauge", "Pages in classes, with those of presenters.", pages},
		{"viz_file_memory_bytes", "gauge", "What opened files take of their budget.", int(s.env.Catalog.MemoryInUse())},
		{"viz_searches_waiting", "gauge", "Searches that wait for their turn.", waiting + pageWaiting},
		{"viz_searches_running", "gauge", "Searches that run.", running + pageRunning},
		{"viz_searches_total", "counter", "Searches that have run.", ended + pageEnded},
		{"viz_page_searches_waiting", "gauge", "Those of the waiting searches that are behind a page or an export.", pageWaiting},
		{"viz_page_searches_running", "gauge", "Those of the running searches that are behind a page or an export.", pageRunning},
		{"viz_page_searches_total", "counter", "Those of the finished searches that were behind a page or an export.", pageEnded},
	} {
		fmt.Fprintf(w, "# HELP %s %s\n# TYPE %[1]s %[3]s\n%[1]s %[4]d\n", m.name, m.help, m.kind, m.value)
	}
	metrics.ExposeMetadata(true)
	var b bytes.Buffer
	s.metrics.WritePrometheus(&b)
	metrics.WriteProcessMetrics(&b)
	const help = "# HELP viz_request_duration_seconds"
	describe := strings.NewReplacer(help, help+" Time to answer a page or a socket, by route and status.")
	_, _ = describe.WriteString(w, b.String()) // a write fails only if the client has left
}

// logAndTimeRequests logs each response and records its duration, whether a page or a socket has asked for it. It
// logs the route and not the URL, because a URL may be long, and a classroom's URL is secret.
func (s *Site) logAndTimeRequests(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Upgrade") != "" { // a socket; each of its responses is recorded by itself
			next.ServeHTTP(w, r)
			return
		}
		start := time.Now()
		seen := middleware.NewWrapResponseWriter(w, r.ProtoMajor)
		next.ServeHTTP(seen, r)
		took := time.Since(start)
		status := max(seen.Status(), http.StatusOK)
		name := fmt.Sprintf("viz_request_duration_seconds{route=%q,status=\"%d\"}", httpx.RoutePattern(r), status)
		s.metrics.GetOrCreatePrometheusHistogramExt(name, durationBuckets).Update(took.Seconds())
		s.config.Log.Debug("answered", "method", r.Method, "route", httpx.RoutePattern(r), "status", status, "took", took, "from", r.RemoteAddr)
	})
}
