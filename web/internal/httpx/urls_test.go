package httpx

import (
	"net/http"
	"testing"

	"interleave/web/internal/urls"
)

// The advice names only a flag, so that the server keeps its others. Its port is the one that the server listens on.
func TestShareFlag(t *testing.T) {
	e := &Env{URLs: &urls.URLs{}, Reach: "127.0.0.1:8080"}
	for host, want := range map[string]string{
		"127.0.0.1:8080":  "--addr 0.0.0.0:8080",
		"localhost":       "--addr 0.0.0.0:8080",
		"localhost:9000":  "--addr 0.0.0.0:8080",
		"viz.example:443": "",
	} {
		if got := e.ShareFlag(&http.Request{Host: host}); got != want {
			t.Errorf("at %s, ShareFlag() = %q, want %q", host, got, want)
		}
	}
}
