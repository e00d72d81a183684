//go:build long

package compat

import (
	"archive/zip"
	"os"
	"path/filepath"
	"runtime"
	"testing"
)

// TestModules runs the tests of the report that each release has written. TestOldSourceCompiles does
// that for 0.2, and 0.1 could write none.
func TestModules(t *testing.T) {
	dependOnSources(t)
	old, binaries := t.TempDir(), t.TempDir()
	for _, r := range releases(t)[releaseIndex(t, "0.3"):] {
		unpack(t, filepath.Join(r.dir, "module.zip"), old)
	}
	module, err := filepath.Abs(moduleRoot)
	must(t, err)
	packages, overlay := writeOverlay(t, module, old)
	runCommand(t, module, "go", append([]string{"test", "-c", "-vet=off", "-ldflags=-s -w", "-overlay", overlay, "-o", binaries + "/"}, packages...)...)
	for _, p := range packages {
		program := filepath.Join(binaries, filepath.Base(p)+".test")
		if runtime.GOOS == "windows" {
			program += ".exe"
		}
		runCommand(t, filepath.Join(old, p), program)
	}
}

// TestOutsideModules runs the tests and the program of a module that was written against a release.
func TestOutsideModules(t *testing.T) {
	dependOnSources(t)
	root, err := filepath.Abs(moduleRoot)
	must(t, err)
	sums, err := os.ReadFile(filepath.Join(root, "go.sum"))
	must(t, err)
	archives, _ := filepath.Glob("testdata/*/outside.zip") // the pattern is valid
	if len(archives) == 0 {
		t.Fatal("no release has a module")
	}
	for _, archive := range archives {
		dir := t.TempDir()
		unpack(t, archive, dir)
		must(t, os.WriteFile(filepath.Join(dir, "go.sum"), sums, 0o644))
		runCommand(t, dir, "go", "mod", "edit", "-replace", "interleave="+root)
		runCommand(t, dir, "go", "test", "-mod=mod", "-vet=off", "-tags", "long", "./...") // -mod=mod follows newer dependencies
		runCommand(t, dir, "go", "run", "-mod=mod", ".", "step", "zookeeper-4643", "-p", "patched")
	}
}

// unpack copies the files of an archive into a folder.
func unpack(t *testing.T, file, dir string) {
	t.Helper()
	archive, err := zip.OpenReader(file)
	must(t, err)
	defer archive.Close()
	must(t, os.CopyFS(dir, archive))
}
