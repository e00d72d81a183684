//go:build long

package cli

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"bufio"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"nhooyr.io/websocket"
)

// TestServeBehindProxy checks forwarded addresses, socket origins, the metrics listener, and a
// clean shutdown with an open socket.
func TestServeBehindProxy(t *testing.T) {
	logged, stderr, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer logged.Close()
	r := startServerWithLog(t, stderr, "serve", "--addr", "127.0.0.1:0", "--metrics", "127.0.0.1:0", "--verbose",
		"--trusted-proxy", "10.0.0.0/8,127.0.0.1", "--base", "https://Viz.example.org:443/class/")
	log := bufio.NewReader(logged)
	line, err := log.ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	_, metrics, _ := strings.Cut(strings.TrimSpace(line), "at=")

	header := http.Header{"Origin": {"https://viz.example.org"}, "X-Forwarded-For": {"192.0.2.7"}}
	socket, _, err := websocket.Dial(t.Context(), r.address+"ws", &websocket.DialOptions{HTTPHeader: header})
	if err != nil {
		t.Fatal(err)
	}
	defer socket.CloseNow()
	told := make(chan error, 1) // how the socket ends
	go func() {
		var err error
		for err == nil {
			_, _, err = socket.Read(t.Context())
		}
		told <- err
	}()
	header.Set("Origin", "https://example.org")
	_, refusal, err := websocket.Dial(t.Context(), r.address+"ws", &websocket.DialOptions{HTTPHeader: header})
	if err == nil || refusal.StatusCode != http.StatusForbidden {
		t.Errorf("a page of another site asks for a socket: the error is %v, want status 403", err)
	}
	ask, _ := http.NewRequest(http.MethodGet, r.address+"healthz", nil)
	header.Del("Origin")
	ask.Header = header
	if resp, err := http.DefaultClient.Do(ask); err != nil || resp.StatusCode != http.StatusOK {
		t.Errorf("the server is not well: %v, %v", resp, err)
	}
	for line = ""; !strings.Contains(line, "msg=answered"); {
		if line, err = log.ReadString('\n'); err != nil {
			t.Fatal(err)
		}
	}
	if !strings.Contains(line, "route=/healthz status=200") || !strings.Contains(line, "from=192.0.2.7:0") {
		t.Errorf("the log has %q, want route=/healthz, status=200 and from=192.0.2.7:0", line)
	}
	resp, err := http.Get(metrics)
	if err != nil {
		t.Fatal(err)
	}
	if text, _ := io.ReadAll(resp.Body); !strings.Contains(string(text), "\nviz_sockets 1\n") {
		t.Errorf("%s answers\n%s\nwant the line viz_sockets 1", metrics, text)
	}
	resp.Body.Close()
	if status := getStatus(t, r.address+"metrics"); status != http.StatusNotFound {
		t.Errorf("/metrics at the public address answers %d, want 404", status)
	}

	r.cancel()
	if err := <-told; websocket.CloseStatus(err) != websocket.StatusGoingAway {
		t.Errorf("the socket ends with %v", err)
	}
	<-r.done
	stderr.Close()
	if rest, _ := io.ReadAll(log); r.code != exitOK || strings.Contains(string(rest), "level=WARN") {
		t.Errorf("the server ended with %d, want 0 and no warning in its log:\n%s", r.code, rest)
	}
}
