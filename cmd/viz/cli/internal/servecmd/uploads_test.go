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

func TestPrivacyOfServer(t *testing.T) {
	loopback := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}
	everywhere := &net.TCPAddr{IP: net.IPv4zero}
	public := &url.URL{Host: "example.org"}
	open := serveOptions{traces: &runarg.TraceFiles{}}
	for name, c := range map[string]struct {
		options    serveOptions
		addr       net.Addr
		base       *url.URL
		uploads    web.Uploads
		checksHost bool
	}{
		"default":         {addr: loopback, uploads: web.UploadsLocalOnly, checksHost: true},
		"viz open":        {options: open, addr: loopback, uploads: web.UploadsLocalOnly, checksHost: true},
		"viz open --base": {options: open, addr: loopback, base: public, uploads: web.UploadsLocalOnly, checksHost: true},
		"viz open --addr": {options: open, addr: everywhere, uploads: web.UploadsDirect},
		"--files on":      {options: serveOptions{uploads: "on"}, addr: loopback, uploads: web.UploadsOn},
		"--files off":     {options: serveOptions{uploads: "off"}, addr: loopback, uploads: web.UploadsOff, checksHost: true},
		"all interfaces":  {addr: everywhere, uploads: web.UploadsOff},
		"--base":          {addr: loopback, base: public, uploads: web.UploadsOff, checksHost: true},
		"behind a proxy":  {options: serveOptions{proxies: make([]netip.Prefix, 1)}, addr: loopback, uploads: web.UploadsOff},
	} {
		if got := c.options.uploadPolicy(c.addr, app.BaseURL{URL: c.base}); got != c.uploads {
			t.Errorf("%s: uploadPolicy() = %v, want %v", name, got, c.uploads)
		}
		if got := c.options.checksHost(c.addr); got != c.checksHost {
			t.Errorf("%s: checksHost() = %t, want %t", name, got, c.checksHost)
		}
	}
}

// TestUploadTooLarge checks the error on which viz open serves the files itself.
func TestUploadTooLarge(t *testing.T) {
	site := web.New(web.Config{Log: slog.New(slog.DiscardHandler), Uploads: web.UploadsOn, FileMemory: 1})
	defer site.Shutdown(t.Context())
	server := httptest.NewServer(site)
	defer server.Close()
	files := []recorded.File{{Name: "run.ndjson", Content: []byte(`{"node":"n1","event":"put"}`)}}
	if _, err := uploadFiles(t.Context(), server.Listener.Addr().String(), files); !errors.Is(err, errUploadTooLarge) {
		t.Errorf("the upload ends with %v", err)
	}
}
