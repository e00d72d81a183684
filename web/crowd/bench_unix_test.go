//go:build unix

package crowd_test

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"nhooyr.io/websocket"

	"interleave/web/crowd"
)

// BenchmarkClassroom is a step that all students have, beside the least that it can take. The
// time in which everybody comes in is left out of the processor's.
func BenchmarkClassroom(b *testing.B) {
	for _, c := range []struct{ classrooms, students int }{{1, 1000}, {1, 5000}, {200, 30}} {
		size := 8500 // of a step, until the classroom says it
		measure := func(name string, serve func(testing.TB) string) {
			b.Run(fmt.Sprintf("%dx%d/%s", c.classrooms, c.students, name), func(b *testing.B) {
				plan := crowd.Plan{Server: serve(b), Classrooms: c.classrooms, Students: c.students, For: 1, Steps: steps(b)}
				for b.Loop() {
					entered, _ := run(b, plan)
					plan.For = 10 * time.Second // a first step takes longer
					took, r := run(b, plan)
					size = int(r.Bytes) / r.Deliveries
					b.ReportMetric(float64((took-entered).Nanoseconds())/1000/float64(r.Deliveries), "cpu-µs")
					b.ReportMetric(float64(r.Deliveries)/r.Elapsed.Seconds(), "deliveries/s")
					b.ReportMetric(float64(r.Within(0.5).Microseconds())/1000, "p50-ms")
					b.ReportMetric(float64(r.Within(0.99).Microseconds())/1000, "p99-ms")
				}
			})
		}
		measure("viz", func(t testing.TB) string { return classrooms(t, 100_000) })
		measure("least", func(t testing.TB) string { return least(t, size) })
	}
}

// run gives the processor time as well.
func run(b *testing.B, p crowd.Plan) (time.Duration, crowd.Result) {
	b.Helper()
	before := processor(b)
	r, err := crowd.Run(b.Context(), p)
	if err != nil {
		b.Fatal(err)
	}
	return processor(b) - before, r
}

func processor(b *testing.B) time.Duration {
	b.Helper()
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// least is a server that does no more than the module for sockets has to: whatever a
// presenter says, it sends as many bytes as size to everybody, from a goroutine each.
func least(t testing.TB, size int) string {
	t.Helper()
	var mu sync.Mutex
	inside := map[string][]chan []byte{}
	made := 0
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			mu.Lock()
			made++
			http.SetCookie(w, &http.Cookie{Name: "presenter", Value: "yes"})
			http.Redirect(w, r, fmt.Sprintf("/room/%d", made), http.StatusSeeOther)
			mu.Unlock()
			return
		}
		steps := make(chan []byte, 1)
		if r.Header.Get("Cookie") == "" {
			mu.Lock()
			inside[r.URL.Path] = append(inside[r.URL.Path], steps)
			mu.Unlock()
		}
		c, err := websocket.Accept(w, r, &websocket.AcceptOptions{CompressionMode: websocket.CompressionDisabled})
		if err != nil {
			return
		}
		if r.Header.Get("Cookie") == "" {
			for ctx := c.CloseRead(context.Background()); ; {
				select {
				case b := <-steps:
					_ = c.Write(ctx, websocket.MessageBinary, b)
				case <-ctx.Done():
					return
				}
			}
		}
		for { // a presenter
			_, said, err := c.Read(context.Background())
			if err != nil {
				return
			}
			var q struct{ Room struct{ Seen int } }
			if err := json.Unmarshal(said, &q); err != nil {
				t.Error(err)
			}
			b := fmt.Appendf(nil, `{"url":"/","room":{"revision":%d}}`+"\n", q.Room.Seen+1)
			b = append(b, strings.Repeat("x", size-len(b))...)
			mu.Lock()
			for _, steps := range inside[r.URL.Path] {
				steps <- b
			}
			mu.Unlock()
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}
