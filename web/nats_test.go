//go:build long

package web_test

import (
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"interleave/store"
	"interleave/store/storetest"
	"interleave/web"
)

// TestStoreAway: without the store that servers share each page says what does not work
// now, and stepping goes on.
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
		if text := text(body(t, c.answer)); c.answer.StatusCode != c.status || !strings.Contains(text, c.says) {
			t.Errorf("%d, want %d and %q: %.300s", c.answer.StatusCode, c.status, c.says, text)
		}
	}
}

func TestFileWhileTheStoreIsAway(t *testing.T) {
	nats := storetest.Start(t)
	shared, err := store.Connect(nats.URL, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer shared.Close()
	first := taking(t, shared)
	at := give(t, first, "/import", "", "", trace(t, "commit-shipped.out")).Header.Get("Location")
	nats.Stop()
	if r := get(taking(t, shared), at); r.StatusCode != http.StatusServiceUnavailable || r.Header.Get("Retry-After") == "" {
		t.Errorf("a server without the file in memory answers %d", r.StatusCode)
	}
	if r := get(first, at); r.StatusCode != http.StatusOK {
		t.Errorf("the server with the file in memory answers %d", r.StatusCode)
	}
}
