//go:build unix

package sitecmd

import (
	"errors"
	"strings"
	"syscall"
	"testing"
)

// TestSiteAfterFullDisk lets a write fail halfway. The site keeps its worker, and the next run accepts the folder.
func TestSiteAfterFullDisk(t *testing.T) {
	const limit = 8 << 20
	dir := t.TempDir()
	large := []byte(strings.Repeat("2", limit+1))
	if _, err := writeSiteFolder(dir, siteFiles{"z": []byte("1"), workerName: []byte("1")}); err != nil {
		t.Fatal(err)
	}
	var before syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_FSIZE, &before); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: limit, Max: before.Max}); err != nil {
		t.Fatal(err)
	}
	_, err := writeSiteFolder(dir, siteFiles{
		"z":        []byte("2"),
		"v":        large,
		workerName: []byte("2"),
		publishedTracePath("file-0123456789abcdef0123"): nil,
	})
	if restored := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &before); restored != nil || !errors.Is(err, syscall.EFBIG) {
		t.Fatal(err, restored)
	}
	wantSiteFolder(t, dir, map[string]string{"z": "2", workerName: "1"})

	if kept, err := mergePublishedTraces(t.Context(), dir, nil, nil); err != nil || len(kept) > 0 {
		t.Errorf("a trace that was never written is kept as %v: %v", kept, err)
	}
	putFiles(t, dir, map[string]string{tempFileName: "left by a kill"})
	if _, err := writeSiteFolder(dir, siteFiles{"v": []byte("3"), workerName: []byte("3")}); err != nil {
		t.Fatal(err)
	}
	wantSiteFolder(t, dir, map[string]string{"v": "3", workerName: "3"})
}
