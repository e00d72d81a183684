//go:build long

package integration

import (
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"interleave/store"
	"interleave/store/storetest"
	"interleave/web"
)

// If the shared store is unreachable, short links and classes say that they are unavailable. Step
// pages still work.
func TestStoreAway(t *testing.T) {
	server := storetest.Start(t)
	kept, err := store.Connect(server.URL, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = kept.Close() })
	h := start(t, web.Config{Scenarios: listed()[:1], Store: kept})
	t.Cleanup(func() { _ = h.Shutdown(t.Context()) })
	server.Stop()
	link := url.Values{"link": {shownFirst}}
	for _, c := range []struct {
		answer *http.Response
		status int
		says   string
	}{
		{get(h, shownFirst), http.StatusOK, "HDDS-17458"},
		{post(h, "/l", link), http.StatusServiceUnavailable, "The short link was not saved"},
		{post(h, "/room", link), http.StatusServiceUnavailable, "The class was not started"},
		{get(h, "/l/0000000"), http.StatusServiceUnavailable, "This short link cannot be read now"},
		{get(h, "/room/abcdefgh"), http.StatusServiceUnavailable, "This class cannot be opened now"},
	} {
		if c.answer.StatusCode != c.status {
			t.Errorf("the page that should say %q has the status %d, want %d", c.says, c.answer.StatusCode, c.status)
		}
		if got := text(body(t, c.answer)); !strings.Contains(got, c.says) {
			t.Errorf("the page says %.300q, want %q", got, c.says)
		}
	}
}

func TestFileWhileTheStoreIsAway(t *testing.T) {
	server := storetest.Start(t)
	shared, err := store.Connect(server.URL, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer shared.Close()
	first := taking(t, shared)
	at := give(t, first, "/import", "", "", trace(t, "commit-shipped.out")).Header.Get("Location")
	server.Stop()
	refusal := get(taking(t, shared), at)
	if refusal.StatusCode != http.StatusServiceUnavailable {
		t.Errorf("a server without the file in memory answers %d, want 503", refusal.StatusCode)
	}
	if refusal.Header.Get("Retry-After") == "" {
		t.Error("a server without the file in memory sends no Retry-After, want one")
	}
	if r := get(first, at); r.StatusCode != http.StatusOK {
		t.Errorf("the server with the file in memory answers %d, want 200", r.StatusCode)
	}
}

// TestUnreadableStore takes the bucket from a server that stays connected to NATS. The server tells of
// that, and of its end, without a visitor. Visitors add nothing to the log.
func TestUnreadableStore(t *testing.T) {
	t.Parallel()
	server := storetest.Start(t)
	log := new(lockedBuffer)
	shared, err := store.Connect(server.URL, slog.New(slog.NewTextHandler(log, nil)))
	if err != nil {
		t.Fatal(err)
	}
	defer shared.Close()
	h := start(t, web.Config{Scenarios: listed()[:1], Store: shared})
	awaitReadiness := func(want string) {
		t.Helper()
		deadline := time.After(time.Minute)
		for says := ""; !strings.HasPrefix(says, want); says = body(t, get(h, "/readyz")) {
			select {
			case <-time.After(10 * time.Millisecond):
			case <-deadline:
				t.Fatalf("/readyz says %q, want %q", says, want)
			}
		}
	}
	awaitReadiness("ready")

	operator, err := nats.Connect(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer operator.Close()
	if _, err := operator.Request("$JS.API.STREAM.DELETE.KV_interleave", nil, time.Minute); err != nil {
		t.Fatal(err)
	}
	awaitReadiness("degraded: short links and rooms are off")
	if status := get(h, "/l/0000000").StatusCode; status != http.StatusServiceUnavailable {
		t.Errorf("a short link answers %d, want 503", status)
	}

	other, err := store.Connect(server.URL, slog.New(slog.DiscardHandler)) // it makes the bucket again
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	awaitReadiness("ready")
	said := log.String()
	if count := strings.Count(said, "cannot be read"); count != 1 {
		t.Errorf("the log has the failure %d times, want once: %q", count, said)
	}
	if !strings.Contains(said, "stream not found") {
		t.Errorf("the log has %q, want the cause of the failure", said)
	}
}

// lockedBuffer is a log that a test may read while a goroutine writes to it.
type lockedBuffer struct {
	mu   sync.Mutex
	text strings.Builder
}

func (b *lockedBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.Write(p)
}

func (b *lockedBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.String()
}
