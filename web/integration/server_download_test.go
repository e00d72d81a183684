//go:build long

package integration

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine/recorded"
	"interleave/web"
)

// slowReader pauses before each 64 KiB.
type slowReader struct {
	io.Reader
	pause time.Duration
	left  int
}

func (r *slowReader) Read(b []byte) (int, error) {
	if r.left == 0 {
		time.Sleep(r.pause)
		r.left = 64 << 10
	}
	n, err := r.Reader.Read(b[:min(len(b), r.left)])
	r.left -= n
	return n, err
}

// A download may take any time while it proceeds. One that stalls is cut.
func TestSlowDownload(t *testing.T) {
	var log strings.Builder
	for i := range 400 {
		fmt.Fprintf(&log, `{"node": "n1", "event": "put", "value": "%d%s"}`+"\n", i, strings.Repeat("x", 2000))
	}
	for _, c := range []struct {
		name    string
		request string // after the path of the file
		pause   time.Duration
		isCut   bool
	}{
		{name: "a stream", request: "/export?format=itf HTTP/1.1", pause: 10 * time.Second},
		{name: "a built file", request: "/export?format=json HTTP/1.1", pause: 10 * time.Second},
		{name: "a page as JSON", request: " HTTP/1.1\r\nAccept: application/json", pause: 10 * time.Second},
		{name: "a stalled reader", request: "/export?format=json HTTP/1.1", pause: 40 * time.Second, isCut: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			site := web.New(web.Config{Log: slog.New(slog.DiscardHandler), Uploads: web.UploadsOn})
			defer site.Shutdown(context.Background())
			file, err := site.Open([]recorded.File{{Name: "run.ndjson", Content: []byte(log.String())}})
			if err != nil {
				t.Fatal(err)
			}
			server := &http.Server{Handler: site, WriteTimeout: 30 * time.Second}
			defer server.Close()
			client, conn := net.Pipe()
			defer client.Close()
			listener := make(pipeListener, 1)
			listener <- conn
			go server.Serve(listener)

			fmt.Fprintf(client, "GET %s%s\r\nHost: localhost\r\n\r\n", file, c.request)
			r, err := http.ReadResponse(bufio.NewReader(client), nil)
			if err != nil {
				t.Fatalf("%s: %v", c.name, err)
			}
			began := time.Now()
			size, err := io.Copy(io.Discard, &slowReader{Reader: r.Body, pause: c.pause})
			if isCut := err != nil; isCut != c.isCut {
				t.Errorf("%s ends after %d bytes with the error %v, want it cut: %t", c.name, size, err, c.isCut)
			}
			if took := time.Since(began); took < 40*time.Second {
				t.Errorf("%s takes %v, want longer than a write timeout", c.name, took)
			}
		})
	}
}
