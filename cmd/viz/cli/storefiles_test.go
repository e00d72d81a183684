package cli

import (
	"errors"
	"log/slog"
	"net"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/engine/recorded"
	"interleave/store"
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

// TestStoreCommandsWithNATS has a local default store beside the configured one.
func TestStoreCommandsWithNATS(t *testing.T) {
	address := storetest.Start(t).URL // first: with another HOME, Go would build the server anew
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_DATA_HOME", t.TempDir())
	mustRun(t, exitOK, "link", "hdds-17458")
	t.Setenv("VIZ_STORE", address)
	backup := filepath.Join(t.TempDir(), "backup")
	wantUsageErrors(t, map[string]string{"store backup " + backup: "VIZ_STORE names a store in NATS"})
	if _, err := os.Stat(backup); err == nil {
		t.Error("there is a backup of the local store")
	}
	wantLines(t, mustRun(t, exitOK, "store", "check"), "store  NATS", "short links  0")

	shared, err := store.Connect(address, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer shared.Close()
	const hash = "0123456789abcdef0123"
	if _, err := shared.PutLink(t.Context(), store.Link{Address: "/s/file-" + hash}); err != nil {
		t.Fatal(err)
	}
	wantLines(t, mustRun(t, exitBroken, "store", "check"), "short links  1", "Short links lead to files that the store lacks: "+hash+".")
	mustRun(t, exitOK, "store", "files", "--remove", hash)
	mustRun(t, exitOK, "store", "check")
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
