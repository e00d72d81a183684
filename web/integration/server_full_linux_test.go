package integration

import (
	"errors"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/store"
)

// /readyz reports a full disk before anybody tries to store something. Every write to /dev/full fails
// as it would on a full disk.
func TestFullDiskIsNotReady(t *testing.T) {
	h, kept, file := keeping(t, "")
	if err := os.Symlink("/dev/full", filepath.Join(filepath.Dir(file), "interleave.probe")); err != nil {
		t.Fatal(err)
	}
	const want = "degraded: the disk is full"
	if said := body(t, get(h, "/readyz")); !strings.HasPrefix(said, want) {
		t.Errorf("/readyz says %q, want it to begin with %q", said, want)
	}
	if err := kept.Trouble(); !errors.Is(err, store.ErrDiskFull) {
		t.Errorf("Trouble() = %v, want %v", err, store.ErrDiskFull)
	}
}

// If the store's file is removed, /readyz says so, and so do the forms that store something.
func TestRemovedStore(t *testing.T) {
	h, _, file := keeping(t, "")
	if err := os.Remove(file); err != nil {
		t.Fatal(err)
	}
	if said := body(t, get(h, "/readyz")); !strings.HasPrefix(said, "degraded: the file of the store was removed") {
		t.Errorf("/readyz says %q, want it to begin with “degraded: the file of the store was removed”", said)
	}
	for _, at := range []string{"/l", "/room"} {
		r := post(h, at, url.Values{"link": {shownFirst}})
		wantStatus(t, "POST "+at, r.StatusCode, http.StatusServiceUnavailable)
		wantText(t, "the answer to POST "+at, text(body(t, r)), "Somebody removed or replaced the file")
	}
}
