//go:build long

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// TestLineEnds checks that core.autocrlf changes no line endings. Hashes and golden files depend
// on them.
func TestLineEnds(t *testing.T) {
	dir := t.TempDir()
	attributes, err := os.ReadFile(filepath.Join("..", "..", "..", ".gitattributes"))
	if err != nil {
		t.Fatal(err)
	}
	const text = "one\ntwo\n"
	names := []string{"model.go", "claims.txt", "walk.golden", "app.js"}
	for name, content := range map[string]string{
		".gitattributes": string(attributes),
		names[0]:         text,
		names[1]:         text,
		names[2]:         text,
		names[3]:         text,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	git := func(args ...string) {
		t.Helper()
		options := []string{"-C", dir, "-c", "core.autocrlf=true", "-c", "core.safecrlf=false"}
		if out, err := exec.Command("git", append(options, args...)...).CombinedOutput(); err != nil {
			t.Fatalf("git %v: %v: %s", args, err, out)
		}
	}
	git("init", "--quiet")
	git("add", ".")
	for _, name := range names {
		if err := os.Remove(filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	git("checkout", "--", ".")
	for _, name := range names {
		if out, err := os.ReadFile(filepath.Join(dir, name)); err != nil || string(out) != text {
			t.Errorf("%s is checked out as %q, %v; want %q", name, out, err, text)
		}
	}
}
