package servecmd

import (
	"errors"
	"log/slog"
	"net"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"testing"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine/recorded"
	"interleave/web"
)

func TestFilePolicy(t *testing.T) {
	loopback := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}
	everywhere := &net.TCPAddr{IP: net.IPv4zero}
	for name, c := range map[string]struct {
		options      serveOptions
		addr         net.Addr
		base         *url.URL
		takes, local bool
	}{
		"default":        {serveOptions{}, loopback, nil, true, true},
		"viz open":       {serveOptions{traces: &runarg.TraceFiles{}}, loopback, nil, true, true},
		"--files on":     {serveOptions{uploads: "on"}, loopback, nil, true, false},
		"--files off":    {serveOptions{uploads: "off"}, loopback, nil, false, false},
		"all interfaces": {serveOptions{}, everywhere, nil, false, false},
		"--base":         {serveOptions{}, loopback, &url.URL{Host: "example.org"}, false, false},
		"behind a proxy": {serveOptions{proxies: make([]netip.Prefix, 1)}, loopback, nil, false, false},
	} {
		if takes, local := c.options.uploadPolicy(c.addr, app.BaseURL{URL: c.base}); takes != c.takes || local != c.local {
			t.Errorf("%s: it takes files: %v, and only locally: %v", name, takes, local)
		}
	}
}

// TestUploadTooLarge checks the error on which viz open serves the files itself.
func TestUploadTooLarge(t *testing.T) {
	site := web.New(web.Config{Log: slog.New(slog.DiscardHandler), TakesFiles: true, FileMemory: 1})
	defer site.Shutdown(t.Context())
	server := httptest.NewServer(site)
	defer server.Close()
	files := []recorded.File{{Name: "run.ndjson", Content: []byte(`{"node":"n1","event":"put"}`)}}
	if _, err := uploadFiles(t.Context(), server.Listener.Addr().String(), files); !errors.Is(err, errUploadTooLarge) {
		t.Errorf("the upload ends with %v", err)
	}
}
