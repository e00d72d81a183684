package cli

import (
	"errors"
	"log/slog"
	"net"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"testing"

	"interleave/engine/recorded"
	"interleave/store/storetest"
	"interleave/web"
)

func TestFilePolicy(t *testing.T) {
	loopback, everywhere := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}, &net.TCPAddr{IP: net.IPv4zero}
	for name, c := range map[string]struct {
		options      serveOptions
		addr         net.Addr
		base         *url.URL
		takes, local bool
	}{
		"default":        {serveOptions{}, loopback, nil, true, true},
		"viz open":       {serveOptions{traces: &traceFiles{}}, loopback, nil, true, true},
		"--files on":     {serveOptions{uploads: "on"}, loopback, nil, true, false},
		"--files off":    {serveOptions{uploads: "off"}, loopback, nil, false, false},
		"all interfaces": {serveOptions{}, everywhere, nil, false, false},
		"--base":         {serveOptions{}, loopback, &url.URL{Host: "example.org"}, false, false},
		"behind a proxy": {serveOptions{proxies: make([]netip.Prefix, 1)}, loopback, nil, false, false},
	} {
		if takes, local := c.options.uploadPolicy(c.addr, baseURL{c.base}); takes != c.takes || local != c.local {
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

func TestNoErrorPrintsAToken(t *testing.T) {
	host := storetest.Refusing(t)
	for _, token := range []string{"s3cret", strings.Repeat("s3cret", 20)} {
		address := "nats://" + token + "@" + host
		for _, line := range []string{"store check ", "store check --store ", "store check --data ", "store backup x --store=", "serve ", "serve --base ", "serve --files "} {
			got := runViz(strings.Fields(line + address)...)
			if got.code != exitUsage || strings.Contains(got.stdout+got.stderr, "s3cret") {
				t.Errorf("viz %s… ends with %d: %s", line, got.code, got.stderr)
			}
		}
	}
}
