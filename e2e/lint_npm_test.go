//go:build browser

package e2e_test

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"
)

// npmTimeout limits the download of all packages.
const npmTimeout = 10 * time.Minute

// These are the files that tests use, relative to node_modules.
const (
	axeScript     = "axe-core/axe.min.js"
	mermaidScript = "@mermaid-js/tiny/dist/mermaid.tiny.js"
	biomeScript   = "@biomejs/biome/bin/biome"
	compatTable   = "@mdn/browser-compat-data/data.json"
	tscScript     = "typescript/bin/tsc"
)

// npmFolder returns the folder in the user's cache that has the pinned packages.
var npmFolder = sync.OnceValues(func() (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	return installPackages(filepath.Join(cache, "interleave-tests"))
})

// npmPath returns the path of a file of a pinned package. The first use downloads all packages.
func npmPath(t testing.TB, name string) string {
	t.Helper()
	folder, err := npmFolder()
	if err != nil {
		t.Fatalf("installing the packages of e2e/npm: %v", err)
	}
	path := filepath.Join(folder, "node_modules", name)
	if _, err := os.Stat(path); err != nil {
		t.Fatalf("%v: remove %s to download the packages again", err, folder)
	}
	return path
}

// npmSource returns the text of a file of a pinned package.
func npmSource(t testing.TB, name string) string {
	t.Helper()
	source, err := os.ReadFile(npmPath(t, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(source)
}

// installPackages returns a folder below cache that has the packages of the lock file.
// The folder gets its name only when it is complete, so neither an interrupted download
// nor a concurrent one is ever used.
func installPackages(cache string) (string, error) {
	hash := sha256.New()
	for _, name := range []string{"package.json", "package-lock.json"} {
		text, err := os.ReadFile(filepath.Join("npm", name))
		if err != nil {
			return "", err
		}
		hash.Write(text)
	}
	folder := filepath.Join(cache, fmt.Sprintf("%s-%s-%.8x", runtime.GOOS, runtime.GOARCH, hash.Sum(nil)))
	if _, err := os.Stat(folder); err == nil {
		return folder, nil
	}
	if err := os.MkdirAll(cache, 0o755); err != nil {
		return "", err
	}
	partial, err := os.MkdirTemp(cache, "partial-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(partial)
	if err := downloadPackages(partial); err != nil {
		return "", err
	}
	if err := os.Rename(partial, folder); err != nil {
		// If the folder exists by now, another process has finished first.
		if _, statErr := os.Stat(folder); statErr != nil {
			return "", err
		}
	}
	return folder, nil
}

// downloadPackages fills an empty folder. npm verifies each package against its checksum.
func downloadPackages(folder string) error {
	if _, err := exec.LookPath("npm"); err != nil {
		return fmt.Errorf("%w: install Node.js with npm, or run ./check", err)
	}
	if err := os.CopyFS(folder, os.DirFS("npm")); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), npmTimeout)
	defer cancel()
	for _, args := range [][]string{
		// Mermaid asks for a recent Node.js, but here it only runs in the browser.
		{"npm", "ci", "--ignore-scripts", "--no-package-lock-only", "--include=optional", "--no-engine-strict", "--no-audit", "--no-fund"},
		// Biome's binary is an optional package, and npm succeeds even if it could not get it.
		{"node", filepath.Join("node_modules", biomeScript), "--version"},
	} {
		cmd := exec.CommandContext(ctx, args[0], args[1:]...)
		cmd.Dir = folder
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w\n%s", strings.Join(args, " "), err, out)
		}
	}
	return nil
}

// TestPackagesArePinned checks that each package has a checksum, without which npm would
// accept any content, and no address, which would tie the tests to one registry.
func TestPackagesArePinned(t *testing.T) {
	text, err := os.ReadFile("npm/package-lock.json")
	if err != nil {
		t.Fatal(err)
	}
	var lock struct {
		Packages map[string]struct{ Integrity, Resolved string }
	}
	if err := json.Unmarshal(text, &lock); err != nil {
		t.Fatal(err)
	}
	delete(lock.Packages, "") // This entry stands for package.json.
	if len(lock.Packages) == 0 {
		t.Error("the lock file has no packages")
	}
	for name, p := range lock.Packages {
		if !strings.HasPrefix(p.Integrity, "sha512-") || p.Resolved != "" {
			t.Errorf("%s has the checksum %q and the address %q, want SHA-512 and no address", name, p.Integrity, p.Resolved)
		}
	}
}
