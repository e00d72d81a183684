package compat

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestSource: source that somebody wrote for commit 15eedb1 compiles with the packages of
// today. source.zip has the folders of seven reports with their tests, the output of
// "viz new", and a program that serves a model of its own.
//
// The go command sees these files in this module, in place of the folders of today.
func TestSource(t *testing.T) {
	dependOnSources(t)
	old := t.TempDir()
	archive, err := zip.OpenReader(filepath.Join("testdata", "15eedb1", "source.zip"))
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	if err := os.CopyFS(old, archive); err != nil {
		t.Fatal(err)
	}
	module, err := filepath.Abs(moduleRoot)
	if err != nil {
		t.Fatal(err)
	}
	packages, shown := inPlace(t, module, old)
	goes := func(dir, name string, args ...string) string {
		t.Helper()
		c := exec.CommandContext(t.Context(), name, args...)
		c.Dir = dir
		c.Env = append(os.Environ(), "GOPROXY=off")
		out, err := c.CombinedOutput()
		if err != nil {
			t.Errorf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
		}
		return string(out)
	}

	// With these flags list compiles the packages and their tests, and links nothing.
	goes(module, "go", append([]string{"list", "-export", "-test", "-f", "{{.Name}}", "-overlay", shown}, packages...)...)

	built := t.TempDir()
	tests, mine := filepath.Join(built, "draft.test"), filepath.Join(built, "mine")
	goes(module, "go", "test", "-c", "-vet=off", "-overlay", shown, "-o", tests, "./scenarios/hdds15000")
	goes(filepath.Join(old, "scenarios", "hdds15000"), tests)
	goes(module, "go", "build", "-overlay", shown, "-o", mine, "./mine")
	if out := goes(old, mine); out != "200 agreement\n" {
		t.Errorf("the program of its own prints %q", out)
	}
}

// inPlace writes an overlay for the go command that shows the files of old in a module, and
// hides the other files of those folders. It also returns the packages of old.
func inPlace(t *testing.T, module, old string) (packages []string, overlay string) {
	t.Helper()
	replace := map[string]string{}
	err := filepath.WalkDir(old, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		inside, err := filepath.Rel(old, path)
		if err != nil {
			return err
		}
		there := filepath.Join(module, inside)
		if !d.IsDir() {
			replace[there] = path
			return nil
		}
		code, err := filepath.Glob(filepath.Join(path, "*.go"))
		if err != nil || len(code) == 0 {
			return err
		}
		packages = append(packages, "./"+filepath.ToSlash(inside))
		return hide(replace, there)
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

// hide takes the files of a folder away, if there is one.
func hide(replace map[string]string, folder string) error {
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
