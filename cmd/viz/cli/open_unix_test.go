//go:build unix && !darwin

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// readOnce waits for what is written into a pipe in one piece.
func readOnce(t *testing.T, pipe *os.File) string {
	t.Helper()
	if err := pipe.SetReadDeadline(time.Now().Add(testTimeout)); err != nil {
		t.Fatal(err)
	}
	text := make([]byte, 4096)
	n, err := pipe.Read(text)
	if err != nil {
		t.Fatal(err)
	}
	return string(text[:n])
}

// TestServeOpensBrowser replaces xdg-open by a program that blocks, as some do until the browser
// closes.
func TestServeOpensBrowser(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("PATH", folder)
	opened := filepath.Join(folder, "opened")
	closed := filepath.Join(folder, "closed")
	for _, fifo := range []string{opened, closed} {
		if err := syscall.Mkfifo(fifo, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	opener := "#!/bin/sh\necho \"$@\" >\"${0%/*}/opened\"\nread line <\"${0%/*}/closed\"\n"
	if err := os.WriteFile(filepath.Join(folder, "xdg-open"), []byte(opener), 0o700); err != nil {
		t.Fatal(err)
	}
	r := startServer(t, "serve", "--open", "--addr", "127.0.0.1:0", "--base", "https://example.org/viz/")
	pipe, err := os.OpenFile(opened, os.O_RDWR, 0) // so that opening waits for nobody
	if err != nil {
		t.Fatal(err)
	}
	defer pipe.Close()
	if got := readOnce(t, pipe); got != r.address+"\n" {
		t.Errorf("opened %q, not %q", got, r.address)
	}
	r.stop(t)
	if left := leakedGoroutines(); left != "" {
		t.Errorf("the opener is still waited for:\n%s", left)
	}
}

// TestServeWithoutBrowser checks that the server logs the failure and keeps running.
func TestServeWithoutBrowser(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	logged, stderr, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer logged.Close()
	r := startServerWithLog(t, stderr, "serve", "--open", "--addr", "127.0.0.1:0")
	if got := readOnce(t, logged); !isLine(got) || !strings.Contains(got, "cannot open the browser") || !strings.Contains(got, r.address) {
		t.Errorf("the log is %q, want one line with \"cannot open the browser\" and %s", got, r.address)
	}
	if status := getStatus(t, r.address+"help"); status != 200 {
		t.Errorf("%shelp answers %d, want 200", r.address, status)
	}
	r.stop(t)
}
