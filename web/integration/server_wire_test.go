//go:build long

package integration

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"nhooyr.io/websocket"

	"interleave/engine/address"
)

// counted counts the bytes that a connection reads.
type counted struct {
	net.Conn
	read *atomic.Int64
}

func (c counted) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.read.Add(int64(n))
	return n, err
}

// The size of a step on the socket is bounded, however long its run is. Each answer is compressed on
// its own, so it can be read without the previous one.
func TestStepOnTheWire(t *testing.T) {
	server := httptest.NewServer(reading())
	defer server.Close()
	var read atomic.Int64
	dial := func(ctx context.Context, network, to string) (net.Conn, error) {
		c, err := (&net.Dialer{}).DialContext(ctx, network, to)
		return counted{c, &read}, err
	}
	c, r, err := websocket.Dial(t.Context(), server.URL+"/ws", &websocket.DialOptions{
		HTTPClient: &http.Client{Transport: &http.Transport{DialContext: dial}}, CompressionMode: websocket.CompressionContextTakeover})
	if err != nil {
		t.Fatal(err)
	}
	defer c.CloseNow()
	c.SetReadLimit(-1)
	const extensions = "permessage-deflate; client_no_context_takeover; server_no_context_takeover"
	if got := r.Header.Get("Sec-WebSocket-Extensions"); got != extensions {
		t.Errorf("the socket has the extensions %q, want %q", got, extensions)
	}
	whole := longest(t)
	for _, length := range []int{10, 100, 1000, 2000} {
		a := address.Of(whole.Scenario, whole.Setup, whole.Schedule[:length]).AtStep(length / 2)
		q, _ := json.Marshal(map[string]any{"id": 1, "url": a.String()})
		before := read.Load()
		if err := c.Write(t.Context(), websocket.MessageText, q); err != nil {
			t.Fatal(err)
		}
		_, text, err := c.Read(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		const most = 34_000
		bytes := read.Load() - before
		t.Logf("a step of %d events: %d bytes, %d on the socket", length, len(text), bytes)
		if bytes > most {
			t.Errorf("a step of a run of %d events has %d bytes on the socket, want at most %d", length, bytes, most)
		}
		// An error would be small too, so the answer must show the step.
		for _, want := range []string{fmt.Sprintf(`data-step="%d"`, length/2), fmt.Sprintf(`data-length="%d"`, length)} {
			if !strings.Contains(string(text), want) {
				t.Errorf("the answer for a run of %d events lacks %s: %.300s", length, want, text)
			}
		}
	}
}
