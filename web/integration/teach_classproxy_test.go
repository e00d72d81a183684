//go:build long

package integration

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"nhooyr.io/websocket"

	"interleave/store"
)

// Behind a proxy with a base path, a classroom's page finds its socket under that path. Compressing pages
// does not break the socket.
func TestClassroomBehindProxy(t *testing.T) {
	h, _, _ := keeping(t, "https://example.org/class/")
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	classroom := post(h, "/class/room", url.Values{"link": {shownFirst}}, "Sec-Fetch-Site", "same-origin").Header.Get("Location")
	var socket string
	t.Run("page", func(t *testing.T) {
		page := strings.ReplaceAll(body(t, get(h, classroom)), `viz step "`, "viz step ") // a command, which leads nowhere
		for _, part := range strings.Split(page, `"`) {
			if strings.HasPrefix(part, "/") && !strings.HasPrefix(part, "/>") && !strings.HasPrefix(part, "/class/") {
				t.Errorf("the page leads out of its path, to %s", part)
			}
		}
		socket = socketOf(page)
		if want := classroom + "/ws?seen=1"; socket != want {
			t.Errorf("the socket of %s is at %s, not %s", classroom, socket, want)
		}
	})
	opens := func(t *testing.T, origin string) int {
		t.Helper()
		header := http.Header{"Origin": {origin}, "Accept-Encoding": {"gzip, br"}}
		c, r, err := websocket.Dial(t.Context(), server.URL+socket, &websocket.DialOptions{HTTPHeader: header})
		if err == nil {
			c.CloseNow()
		}
		if r == nil {
			t.Fatalf("dialing %s from %s: %v, want an HTTP response", socket, origin, err)
		}
		return r.StatusCode
	}
	t.Run("socket", func(t *testing.T) {
		own := opens(t, "https://example.org")
		other := opens(t, "https://example.com")
		if own != 101 || other != 403 {
			t.Errorf("the socket answers %d to its own page, and %d to another site; want 101 and 403", own, other)
		}
	})
	t.Run("compression", func(t *testing.T) {
		q := httptest.NewRequest(http.MethodGet, classroom, nil)
		q.Header.Set("Accept-Encoding", "gzip, br")
		w := httptest.NewRecorder()
		h.ServeHTTP(w, q)
		if got := w.Header().Get("Content-Encoding"); got == "" || opens(t, server.URL) != 101 {
			t.Errorf("the page has the encoding %q, and its socket answers %d; want compression and 101", got, opens(t, server.URL))
		}
	})
}

// A page that connects to an ended or unknown classroom is told at once that the classroom has ended.
func TestClassroomEnded(t *testing.T) {
	h, s, _ := keeping(t, "")
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	if _, err := s.PutClassroom("endedabc", store.Classroom{Revision: 1, Address: shownFirst, Ends: time.Now()}); err != nil {
		t.Fatal(err)
	}
	for name, code := range map[string]string{"ended": "endedabc", "unknown": "abcdefgh"} {
		t.Run(name, func(t *testing.T) {
			c, _, err := websocket.Dial(t.Context(), server.URL+"/room/"+code+"/ws?seen=1", nil)
			if err != nil {
				t.Fatal(err)
			}
			defer c.CloseNow()
			_, b, err := c.Read(t.Context())
			var heard struct{ Room struct{ Ended bool } }
			if err != nil || json.Unmarshal(b, &heard) != nil || !heard.Room.Ended {
				t.Errorf("the page hears %s, %v; want a message that the classroom has ended", b, err)
			}
		})
	}
}

// Repeated clicks submit the form several times. Each submission leads to a classroom in which the sender
// presents.
func TestClassroomFormTwice(t *testing.T) {
	presenter, _ := opened(t)
	t.Run("three_presses", func(t *testing.T) {
		for range 3 {
			status, classroom, page := presenter.opens("/class/room", url.Values{"link": {shownFirst}})
			if status != http.StatusOK || !strings.Contains(page, "data-presents") {
				t.Errorf("%s answers %d, and its page does not present", classroom, status)
			}
		}
	})
}
