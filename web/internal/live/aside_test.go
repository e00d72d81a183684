package live

//lint:file-ignore SA1019 the module that live.go uses, and says why

import (
	"context"
	"encoding/json"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"nhooyr.io/websocket"
)

// Two pages are sent the same messages, and one of them does not read. The server drops that page, while the
// other page gets every message. A page's message about its classroom reaches OnMessage.
func TestFrozenStudent(t *testing.T) {
	l := defaultLimits()
	l.write = time.Second
	s := New(echo, "", nil, DefaultMaxSockets, slog.New(slog.DiscardHandler))
	s.limits = l
	steps := map[string]Mailbox{"frozen": NewMailbox(), "quick": NewMailbox()}
	gone := make(chan string, 2)
	said := make(chan string, 1)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name := r.URL.RawQuery
		s.Serve(w, r, Subscription{Steps: steps[name], OnMessage: func(classroom json.RawMessage) { said <- string(classroom) }})
		gone <- name
	}))
	server.Config.ConnContext = func(ctx context.Context, c net.Conn) context.Context {
		_ = c.(*net.TCPConn).SetWriteBuffer(16 << 10) // the system then takes less for a page that does not read
		return ctx
	}
	server.Start()
	defer server.Close()
	dial := func(name string) *websocket.Conn {
		c, _, err := websocket.Dial(t.Context(), server.URL+"?"+name, nil)
		if err != nil {
			t.Fatal(err)
		}
		c.SetReadLimit(-1)
		return c
	}
	frozen := dial("frozen")
	quick := dial("quick")
	defer frozen.CloseNow()
	defer quick.CloseNow()
	big := []byte(strings.Repeat("x", 1<<20)) // more than the system takes
	for range 3 {
		for _, m := range steps {
			m.Put(big)
		}
		if _, b, err := quick.Read(t.Context()); err != nil || len(b) != len(big) {
			t.Fatalf("beside a frozen page another reads %d bytes with the error %v, want %d bytes", len(b), err, len(big))
		}
	}
	select {
	case name := <-gone:
		if name != "frozen" {
			t.Errorf("the %s page was dropped, want the frozen page", name)
		}
	case <-time.After(10 * time.Second):
		t.Fatal("a frozen page keeps its socket")
	}
	send(t, quick, `{"room":{"vote":1}}`)
	if got := <-said; got != `{"vote":1}` {
		t.Errorf("the classroom hears %s, want the page's vote for 1", got)
	}
	quick.CloseNow()
	if err := s.Shutdown(t.Context()); err != nil {
		t.Error(err)
	}
}

// A page in a classroom gets a heartbeat when there is nothing else to send, so that it can notice a lost
// connection. Other pages send requests, and need no heartbeat.
func TestHeartbeatInClassroom(t *testing.T) {
	l := defaultLimits()
	l.ping = 10 * time.Millisecond
	s := New(echo, "", nil, DefaultMaxSockets, slog.New(slog.DiscardHandler))
	s.limits = l
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.Serve(w, r, Subscription{Steps: NewMailbox()})
	}))
	defer server.Close()
	c := mustDial(t, server)
	for range 2 {
		if _, b, err := c.Read(t.Context()); err != nil || string(b) != `{"room":{}}`+"\n" {
			t.Fatalf("the page hears %q, %v, want a heartbeat", b, err)
		}
	}
	c.CloseNow()
	if err := s.Shutdown(t.Context()); err != nil {
		t.Error(err)
	}
}
