package servecmd

import (
	"errors"
	"io"
	"log/slog"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/scenarios"
	"interleave/web"
)

// pipeListener is an in-memory listener, so that its connections use the fake clock of synctest.
type pipeListener chan net.Conn

func (l pipeListener) Accept() (net.Conn, error) {
	c, open := <-l
	if !open {
		return nil, net.ErrClosed
	}
	return c, nil
}

func (l pipeListener) Close() error   { close(l); return nil }
func (l pipeListener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 80} }

func (l pipeListener) dial() net.Conn {
	here, there := net.Pipe()
	l <- there
	return here
}

// TestSlowClientsTimeOut checks that a stalled connection is closed in time and delays no other.
func TestSlowClientsTimeOut(t *testing.T) {
	reports := scenarios.Verified()[:1]
	for _, c := range []struct {
		name, sends string
		drips       string // what comes each second after that
		reads       bool
		ends        time.Duration
	}{
		{"nothing", "", "", true, readHeaderTimeout},
		{"a header that does not end", "GET /help HTTP/1.1\r\nHost: x\r\n", "X: y\r\n", true, readHeaderTimeout},
		{"a form that does not end", "POST /import HTTP/1.1\r\nHost: x\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: 1000\r\n\r\n", "a", true, readTimeout},
		{"nobody who reads", "GET /help HTTP/1.1\r\nHost: x\r\n\r\n", "", false, writeTimeout},
		{"nothing more after an answer", "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n", "", true, idleTimeout},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := &app.Program{Scenarios: reports}
				log := slog.New(slog.DiscardHandler)
				server := newServer(web.New(WithCommonServerConfig(p, web.Config{Log: log})), log)
				listener := make(pipeListener)
				go func() { _ = server.Serve(listener) }()
				defer server.Close()
				client := listener.dial()
				began := time.Now()
				var sending sync.WaitGroup
				defer sending.Wait()
				defer client.Close()
				sending.Go(func() {
					_, err := io.WriteString(client, c.sends)
					for ; err == nil && c.drips != ""; time.Sleep(time.Second) {
						_, err = io.WriteString(client, c.drips)
					}
				})
				if !c.reads {
					time.Sleep(c.ends / 2)
					other := listener.dial()
					defer other.Close()
					go func() { _, _ = io.WriteString(other, "GET /healthz HTTP/1.0\r\n\r\n") }()
					if resp, err := io.ReadAll(other); err != nil || time.Since(began) != c.ends/2 || len(resp) == 0 {
						t.Errorf("beside the slow client, another visitor gets %q, %v after %v; want an answer after %v",
							resp, err, time.Since(began), c.ends/2)
					}
					time.Sleep(c.ends/2 + time.Nanosecond)
					if n, err := client.Read(make([]byte, 1)); n != 0 || !errors.Is(err, io.EOF) {
						t.Errorf("after %v there is still something to read: %v", c.ends, err)
					}
					return
				}
				if _, err := io.Copy(io.Discard, client); err != nil {
					t.Error(err)
				}
				const unread = time.Second // how long a server waits after it rejects a body
				if took := time.Since(began); took < c.ends || took > c.ends+unread {
					t.Errorf("it ends after %v, want %v", took, c.ends)
				}
			})
		})
	}
}
