//go:build long

package compat

import (
	"archive/zip"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

// TestModules runs the tests of the report that each release has written. TestOldSourceCompiles does
// that for 0.2, and 0.1 could write none.
func TestModules(t *testing.T) {
	dependOnSources(t)
	old := t.TempDir()
	binaries := t.TempDir()
	for _, r := range releases(t)[releaseIndex(t, "0.3"):] {
		unpack(t, filepath.Join(r.dir, "module.zip"), old)
	}
	module, err := filepath.Abs(moduleRoot)
	must(t, err)
	packages, overlay := writeOverlay(t, module, old)
	compile := []string{"test", "-c", "-vet=off", "-ldflags=-s -w", "-overlay", overlay, "-o", binaries + "/"}
	runCommand(t, module, "go", append(compile, packages...)...)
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
	archives, _ := filepath.Glob("testdata/*/outside.zip") // the pattern is valid
	if len(archives) == 0 {
		t.Fatal("no release has a module")
	}
	for _, archive := range archives {
		dir := outsideModule(t, archive)
		runCommand(t, dir, "go", "test", "-mod=mod", "-vet=off", "-tags", "long", "./...") // -mod=mod follows newer dependencies
		runCommand(t, dir, "go", "run", "-mod=mod", ".", "step", "zookeeper-4643", "-p", "patched")
	}
}

// TestStaleProofOfOutsideModule stores a proof, and then breaks the patch of one server.
func TestStaleProofOfOutsideModule(t *testing.T) {
	dependOnSources(t)
	const model = "./scenarios/zookeeper4643"
	dir := outsideModule(t, "testdata/ef3abeac/outside.zip")
	edit := func(name, pattern, replacement string) {
		file := filepath.Join(dir, model, name)
		text, err := os.ReadFile(file)
		must(t, err)
		must(t, os.WriteFile(file, regexp.MustCompile(pattern).ReplaceAll(text, []byte(replacement)), 0o644))
	}
	wantOutlook := func(want string) {
		out := runCommand(t, dir, "go", "run", "-mod=mod", ".", "step", "zookeeper-4643", "--setup", "larger")
		if _, outlook, _ := strings.Cut(out, "outlook at step 0: "); !strings.HasPrefix(outlook, want) {
			t.Errorf("the outlook is %q, want %q", outlook, want)
		}
	}
	edit("scenario.go", ` Draft: true,`, "")
	edit("scenario.go", `\{Name: "shipped"\},`, `$0 {Name: "larger", Set: "s*=log-first,writes=2"},`)
	runCommand(t, dir, "go", "test", "-mod=mod", "-vet=off", "-tags", "long", model, "-run", "TestLarge", "-update")
	wantOutlook("impossible. ✓")
	edit("actions.go", `(m\.logsFirst\[t\.I\])(.*the patch\n)`, "$1 && t.I != 1$2")
	wantOutlook("possible")
}

// outsideModule returns a temporary folder with the module of an archive, which uses this clone.
func outsideModule(t *testing.T, archive string) string {
	t.Helper()
	root, err := filepath.Abs(moduleRoot)
	must(t, err)
	sums, err := os.ReadFile(filepath.Join(root, "go.sum"))
	must(t, err)
	dir := t.TempDir()
	unpack(t, archive, dir)
	must(t, os.WriteFile(filepath.Join(dir, "go.sum"), sums, 0o644))
	runCommand(t, dir, "go", "mod", "edit", "-replace", "interleave="+root)
	return dir
}

// unpack copies the files of an archive into a folder.
func unpack(t *testing.T, file, dir string) {
	t.Helper()
	archive, err := zip.OpenReader(file)
	must(t, err)
	defer archive.Close()
	must(t, os.CopyFS(dir, archive))
}
