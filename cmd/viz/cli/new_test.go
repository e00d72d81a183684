package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// copyModuleFiles returns a temporary folder with the files that "viz new" needs.
func copyModuleFiles(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	for _, file := range []string{"go.mod", "go.sum", "scenarios/scenarios.go"} {
		text, err := os.ReadFile(filepath.Join("../../..", file))
		if err == nil {
			err = os.MkdirAll(filepath.Dir(filepath.Join(root, file)), 0o755)
		}
		if err == nil {
			err = os.WriteFile(filepath.Join(root, file), text, 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return root
}

func TestNewOneFile(t *testing.T) {
	t.Chdir(copyModuleFiles(t))
	out := mustRun(t, exitOK, "new", "--one-file", "--module", "mine", "late-write")
	wantLines(t, out, "scenarios/latewrite has scenario.go", "go run . check late-write")
	files, _ := filepath.Glob("mine/scenarios/latewrite/*")
	text, _ := os.ReadFile("mine/scenarios/latewrite/scenario.go")
	if len(files) != 1 {
		t.Errorf("the draft has the files %v, want one", files)
	}
	wantParts(t, "scenario.go", string(text), "\npackage latewrite\n", `ID: "late-write", Issue: "late-write"`)
}

func TestNewModuleLeavesOutLibrariesOfTheClonesTests(t *testing.T) {
	t.Chdir(copyModuleFiles(t))
	mustRun(t, exitOK, "new", "--one-file", "--module", "mine", "a")
	for file, want := range map[string]bool{"go.mod": true, "mine/go.mod": false} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		wantParts(t, file, string(text), "github.com/spf13/cobra")
		if got := strings.Contains(string(text), "goquery"); got != want {
			t.Errorf("%s requires goquery: %t, want %t", file, got, want)
		}
	}
}

func TestNewModuleIgnoresBuilds(t *testing.T) {
	t.Chdir(copyModuleFiles(t))
	mustRun(t, exitOK, "new", "--one-file", "--module", "fresh", "a")
	if text, _ := os.ReadFile("fresh/.gitignore"); !strings.Contains(string(text), "/tmp/\n") {
		t.Errorf("a new .gitignore has %q, want /tmp/ in it", text)
	}
	if err := os.Mkdir("used", 0o755); err != nil {
		t.Fatal(err)
	}
	writeFiles(t, "used", map[string]string{".gitignore": "mine"})
	mustRun(t, exitOK, "new", "--one-file", "--module", "used", "a")
	if text, _ := os.ReadFile("used/.gitignore"); string(text) != "mine" {
		t.Errorf("the author's .gitignore has %q, want it still to be \"mine\"", text)
	}
}

func TestNewModuleRefuses(t *testing.T) {
	clone := copyModuleFiles(t)
	t.Chdir(clone)
	wantLines(t, mustRun(t, exitOK, "new", "--module", "mine", "a"), "cd mine")
	writeFiles(t, clone, map[string]string{"main.go": "mine"})
	wantUsageErrors(t, map[string]string{
		"new --module mine b":            "go.mod exists already: give --module a folder without a Go module",
		"new --module main.go b":         "cannot write a module into main.go",
		"new --module x --source no b":   "--source no is no clone of Interleave",
		"new --module x --source mine b": "--source mine is no clone of Interleave",
		"new --module x func":            "func cannot be the name of a Go package",
		"new --module= b":                "--module is empty",
		"new --source . b":               "--source is only for a new module",
	})
	t.Chdir(t.TempDir())
	wantUsageErrors(t, map[string]string{"new --module . b": "this folder is in none: name one with --source DIR"})
	writeFiles(t, ".", map[string]string{"main.go": "mine"})
	r := runViz("new", "--module", ".", "--source", clone, "b")
	if left, _ := os.ReadDir("."); len(left) != 1 || r.code != exitUsage {
		t.Errorf("new --module beside a main.go ends with %d and leaves %v, want %d and only that file", r.code, left, exitUsage)
	}
}
