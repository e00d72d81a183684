//go:build browser

package e2e_test

import (
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

// line is a network between a browser and a server, on which connections can be lost.
type line struct {
	base string                 // under which the browser finds the server
	to   atomic.Pointer[string] // where that is

	mu   sync.Mutex
	open []*stretch
}

// stretch is a connection of a line.
type stretch struct {
	browser, server net.Conn
	lost            atomic.Bool
}

// newLine leads to the server of an address.
func newLine(t *testing.T, target string) *line {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l := &line{base: "http://" + listener.Addr().String()}
	l.leads(target)
	t.Cleanup(func() {
		listener.Close()
		l.cut()
	})
	go func() { // ends with the listener
		for {
			browser, err := listener.Accept()
			if err != nil {
				return
			}
			server, err := net.Dial("tcp", strings.TrimPrefix(*l.to.Load(), "http://"))
			if err != nil { // it is started again
				browser.Close()
				continue
			}
			s := &stretch{browser: browser, server: server}
			l.mu.Lock()
			l.open = append(l.open, s)
			l.mu.Unlock()
			go s.pass(server, browser)
			go s.pass(browser, server)
		}
	}()
	return l
}

func (s *stretch) pass(to, from net.Conn) {
	_, _ = io.Copy(writer(func(b []byte) (int, error) {
		if s.lost.Load() {
			return len(b), nil
		}
		return to.Write(b)
	}), from)
	s.browser.Close()
	s.server.Close()
}

type writer func([]byte) (int, error)

func (w writer) Write(b []byte) (int, error) { return w(b) }

// leads has the next connections go to a server.
func (l *line) leads(to string) { l.to.Store(&to) }

// cut ends all connections, as a proxy does with those that are idle.
func (l *line) cut() {
	l.each(func(s *stretch) {
		s.browser.Close()
		s.server.Close()
	})
}

// lose has all connections take bytes that never arrive, as after a phone has changed its
// network.
func (l *line) lose() { l.each(func(s *stretch) { s.lost.Store(true) }) }

func (l *line) each(f func(*stretch)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.open {
		f(s)
	}
}
