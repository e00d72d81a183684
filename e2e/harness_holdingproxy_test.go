//go:build browser

package e2e_test

import (
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"sync"
	"sync/atomic"
	"testing"
)

// A barrier stops those who pass it from hold until release. Its zero value stops nobody.
type barrier struct {
	mu       sync.Mutex
	released chan struct{} // nil unless it holds
}

func (b *barrier) hold() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.released == nil {
		b.released = make(chan struct{})
	}
}

func (b *barrier) release() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.released != nil {
		close(b.released)
		b.released = nil
	}
}

func (b *barrier) pass() {
	b.mu.Lock()
	released := b.released
	b.mu.Unlock()
	if released != nil {
		<-released
	}
}

// A holdingProxy stands between a browser and a server, and is as slow as its test needs.
type holdingProxy struct {
	base            string
	answers         barrier // stops every byte for the browser, also on sockets
	searches        barrier // stops the requests for searches before they reach the server
	refusesSearches atomic.Bool
}

func newHoldingProxy(t *testing.T, server string) *holdingProxy {
	t.Helper()
	to, err := url.Parse(server)
	if err != nil {
		t.Fatal(err)
	}
	forward := httputil.NewSingleHostReverseProxy(to)
	forward.ErrorLog = log.New(io.Discard, "", 0) // pages abort requests
	p := &holdingProxy{}
	front := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if path.Base(r.URL.Path) == "ending" {
			p.searches.pass()
			if p.refusesSearches.Load() {
				http.Error(w, "busy", http.StatusServiceUnavailable)
				return
			}
		}
		forward.ServeHTTP(w, r)
	}))
	front.Listener = heldListener{front.Listener, &p.answers}
	front.Start()
	p.base = front.URL
	t.Cleanup(func() {
		p.answers.release()
		p.searches.release()
		front.CloseClientConnections()
		front.Close()
	})
	return p
}

// during lets a reader act while no answer arrives, and then waits until the page is idle. The page has no kept
// step at first, so the reader's inputs have to wait.
func (p *holdingProxy) during(tb *tab, act func()) {
	tb.t.Helper()
	tb.expireSteps()
	p.answers.hold()
	tb.hurries = true
	act()
	p.answers.release()
	tb.hurries = false
	tb.wait("html")
}

type heldListener struct {
	net.Listener
	writes *barrier
}

func (l heldListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return heldConn{conn, l.writes}, nil
}

type heldConn struct {
	net.Conn
	writes *barrier
}

func (c heldConn) Write(b []byte) (int, error) {
	c.writes.pass()
	return c.Conn.Write(b)
}
