//go:build browser

package e2e_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// With --dev, an open page shows a story's new text as soon as its file is saved. Nobody has to reload.
func TestSavedStory(t *testing.T) {
	t.Parallel()
	bin, err := plainBinary()
	if err != nil {
		t.Fatal(err)
	}
	clone := t.TempDir()
	const report = "scenarios/hdds17458"
	if err := os.CopyFS(filepath.Join(clone, report), os.DirFS("../"+report)); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(clone, "go.mod"), []byte("module interleave\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	serve := exec.Command(bin, "serve", "--dev", "--addr", "127.0.0.1:0")
	serve.Dir = clone
	base := startServer(t, serve)
	tb := newTab(t, scriptOn)
	tb.allowConsole("WebSocket")
	openLive(tb, base+"/s/hdds-17458/walk/purge")
	file := filepath.Join(clone, "scenarios/hdds17458/stories/walk.txt")
	story, err := os.ReadFile(file)
	if err == nil {
		err = os.WriteFile(file, bytes.Replace(story, []byte("## Inside an OM"), []byte("## Two replicas, one log"), 1), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	awaitText(tb, "#chapter", "Two replicas, one log")
}
