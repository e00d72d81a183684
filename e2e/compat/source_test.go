//go:build long

package compat

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestOldSourceCompiles checks that source written for 15eedb1 still compiles. source.zip has
// seven reports with their tests, the output of "viz new", and a program that serves its own
// model. An overlay puts them in place of the current folders.
func TestOldSourceCompiles(t *testing.T) {
	dependOnSources(t)
	old := t.TempDir()
	unpack(t, filepath.Join("testdata", "15eedb1", "source.zip"), old)
	module, err := filepath.Abs(moduleRoot)
	if err != nil {
		t.Fatal(err)
	}
	packages, overlay := writeOverlay(t, module, old)

	// With these flags list compiles the packages and their tests, and links nothing.
	runCommand(t, module, "go", append([]string{"list", "-export", "-test", "-f", "{{.Name}}", "-overlay", overlay}, packages...)...)

	binDir := t.TempDir()
	tests := filepath.Join(binDir, "draft.test")
	mine := filepath.Join(binDir, "mine")
	runCommand(t, module, "go", "test", "-c", "-vet=off", "-overlay", overlay, "-o", tests, "./scenarios/hdds15000")
	runCommand(t, filepath.Join(old, "scenarios", "hdds15000"), tests)
	runCommand(t, module, "go", "build", "-overlay", overlay, "-o", mine, "./mine")
	if out := runCommand(t, old, mine); out != "200 agreement\n" {
		t.Errorf("the program of its own prints %q, want %q", out, "200 agreement\n")
	}
}

// runCommand returns the output of a program, and fails the test if the program does.
func runCommand(t *testing.T, dir, name string, args ...string) string {
	t.Helper()
	c := exec.CommandContext(t.Context(), name, args...)
	c.Dir = dir
	c.Env = append(os.Environ(), "GOPROXY=off")
	out, err := c.CombinedOutput()
	if err != nil {
		t.Errorf("the command %s %s failed: %v\n%s", name, strings.Join(args, " "), err, out)
	}
	return string(out)
}

// writeOverlay writes an overlay for the go command that shows the files of old in a module, and
// hides the other files of those folders. It also returns the packages of old.
func writeOverlay(t *testing.T, module, old string) (packages []string, overlay string) {
	t.Helper()
	replace := map[string]string{}
	err := filepath.WalkDir(old, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		rel, err := filepath.Rel(old, path)
		if err != nil {
			return err
		}
		target := filepath.Join(module, rel)
		if !d.IsDir() {
			replace[target] = path
			return nil
		}
		code, err := filepath.Glob(filepath.Join(path, "*.go"))
		if err != nil || len(code) == 0 {
			return err
		}
		packages = append(packages, "./"+filepath.ToSlash(rel))
		return hideFiles(replace, target)
	})
	if err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	overlay = filepath.Join(t.TempDir(), "overlay.json")
	if err := os.WriteFile(overlay, text, 0o600); err != nil {
		t.Fatal(err)
	}
	return packages, overlay
}

// hideFiles marks all files below folder as deleted in an overlay. The folder may be missing.
func hideFiles(replace map[string]string, folder string) error {
	return filepath.WalkDir(folder, func(path string, d fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err == nil && !d.IsDir() {
			replace[path] = ""
		}
		return err
	})
}
