package live

//lint:file-ignore SA1019 the module that this package uses, and says why

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// TestSocketIsReadDuringAnswer holds an answer back until the page has got a pong, which only a
// server that reads can send.
func TestSocketIsReadDuringAnswer(t *testing.T) {
	begun := make(chan struct{})
	held, release := context.WithCancel(t.Context())
	defer release()
	_, server := start(t, func(ctx context.Context, r *http.Request, address string) Response {
		close(begun)
		<-held.Done()
		return echo(ctx, r, address)
	}, defaultLimits())
	c := mustDial(t, server)
	send(t, c, `{"id":1,"url":"/slow"}`)
	<-begun
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	pong := make(chan error, 1)
	go func() {
		pong <- c.Ping(ctx)
		release()
	}()
	_, answer, err := c.Read(ctx)
	if err := <-pong; err != nil {
		t.Errorf("no pong arrived during the answer: %v", err)
	}
	if !strings.HasSuffix(string(answer), "<p>/slow</p>") {
		t.Errorf("the answer is %q, %v, want it to end with <p>/slow</p>", answer, err)
	}
}

// TestAnswerStopsWhenPageLeaves also checks that what the page has last told its classroom still arrives.
func TestAnswerStopsWhenPageLeaves(t *testing.T) {
	begun := make(chan struct{})
	events := make(chan string, 3)
	s, _ := start(t, func(ctx context.Context, _ *http.Request, address string) Response {
		if address == "/slow" {
			close(begun)
		}
		select {
		case <-ctx.Done():
			events <- "cancelled " + address
		case <-time.After(10 * time.Second):
			events <- "finished " + address
		}
		return Response{}
	}, defaultLimits())
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.Serve(w, r, Subscription{OnMessage: func(said json.RawMessage) { events <- "room " + string(said) }})
	}))
	defer server.Close()
	c := mustDial(t, server)
	send(t, c, `{"id":1,"url":"/slow"}`)
	<-begun
	send(t, c, `{"id":2,"url":"/next"}`)
	send(t, c, `{"room":1}`)
	_ = c.CloseNow()
	for _, want := range []string{"cancelled /slow", "room 1"} {
		if got := <-events; got != want {
			t.Fatalf("got %q, want %q", got, want)
		}
	}
}
