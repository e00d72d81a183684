//go:build long

package integration

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"interleave/web"
)

//check:race The store has goroutines of its own.

// A server without a working store is degraded, but still ready. A server that shuts down is not
// ready.
func TestReady(t *testing.T) {
	_, kept, _ := keeping(t, "")
	off := start(t, web.Config{StoreOff: errors.New("the data folder /x is in use")})
	h := start(t, web.Config{Store: kept})
	want := func(h http.Handler, status int, says string) {
		t.Helper()
		r := get(h, "/readyz")
		if text := body(t, r); r.StatusCode != status || !strings.HasPrefix(text, says) || strings.Contains(text, "/x") {
			t.Errorf("/readyz answers %d, %q; want %d, %s", r.StatusCode, text, status, says)
		}
		if r := get(h, "/healthz"); r.StatusCode != http.StatusOK || body(t, r) != "ok\n" {
			t.Errorf("/healthz answers %d, want 200 and ok", r.StatusCode)
		}
	}
	want(h, 200, "ready\n")
	want(off, 200, "degraded: short links and rooms are off")
	if err := kept.Close(); err != nil {
		t.Fatal(err)
	}
	want(h, 200, "degraded: short links and rooms are off")
	if err := h.Shutdown(t.Context()); err != nil {
		t.Fatal(err)
	}
	want(h, 503, "ending\n")
}
