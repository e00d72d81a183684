package cli

import (
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	// The tests of a new report call it. Go's test cache sees it here, and not what a test builds.
	_ "interleave/engine/enginetest"
)

// copyModuleFiles returns a temporary folder with the files that "viz new" needs.
func copyModuleFiles(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	for _, file := range []string{"go.mod", "scenarios/scenarios.go"} {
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

// TestNew checks that a new report compiles, is on the list of all scenarios and passes
// its own tests. An overlay shows the new files to the go command as part of this module.
func TestNew(t *testing.T) {
	module, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	root := copyModuleFiles(t)
	t.Chdir(filepath.Join(root, "scenarios"))
	out := mustRun(t, exitOK, "new", "HDDS-7")
	if !strings.Contains(out, "scenarios/hdds7 has model.go, scenario.go, hdds7_test.go, stories/report.txt\n") {
		t.Errorf("it says\n%s", out)
	}
	wantUsageErrors(t, map[string]string{
		"new hdds7": "scenarios/hdds7 exists already: remove it first, or go on with it",
		"new x_7":   `"x_7" cannot be the name of a report: use up to 40 letters, digits and hyphens`,
		"new main":  "main cannot be the name of a Go package: choose another name",
		"new":       "new takes one name, like HDDS-13086 or two-phase-commit",
	})
	mustRun(t, exitOK, "new", "two-phase-commit")
	t.Chdir(t.TempDir())
	wantUsageErrors(t, map[string]string{"new hdds-8": "is not in a clone of this program: go to one first"})
	run := func(dir, name string, args ...string) {
		c := exec.CommandContext(t.Context(), name, args...)
		c.Dir = dir
		if out, err := c.CombinedOutput(); err != nil {
			t.Fatalf("%s %s: %v\n%s", name, args, err, out)
		}
	}
	overlay := writeOverlay(t, module, root)
	run(module, "go", "build", "-overlay", overlay, "interleave/scenarios")
	tests := filepath.Join(t.TempDir(), "draft.test") // only one report, because linking is slow
	run(module, "go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-overlay", overlay, "-o", tests, "interleave/scenarios/twophasecommit")
	run(filepath.Join(root, "scenarios", "twophasecommit"), tests)
}

func TestParseDraftName(t *testing.T) {
	for name, want := range map[string]draftNames{
		"13086":            {"hdds13086", "hdds-13086", "HDDS-13086"},
		"hdds13086":        {"hdds13086", "hdds-13086", "HDDS-13086"},
		"HDDS-13086":       {"hdds13086", "hdds-13086", "HDDS-13086"},
		"ratis-7":          {"ratis7", "ratis-7", "RATIS-7"},
		"Two-Phase-Commit": {"twophasecommit", "two-phase-commit", "Two-Phase-Commit"},
	} {
		if got, err := parseDraftName(name); err != nil || got != want {
			t.Errorf("%s is %+v, %v; want %+v", name, got, err, want)
		}
	}
	for _, name := range []string{"", "-a", "a-", "a--b", "2pc", "a_b", "../a", "func", "a b", strings.Repeat("a", 41)} {
		if got, err := parseDraftName(name); err == nil {
			t.Errorf("%q is taken for %+v", name, got)
		}
	}
}

// writeOverlay writes an overlay that makes the go command see the scenarios of root in module,
// and returns its path.
func writeOverlay(t *testing.T, module, root string) string {
	t.Helper()
	replace := map[string]string{}
	err := filepath.WalkDir(filepath.Join(root, "scenarios"), func(file string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			replace[filepath.Join(module, strings.TrimPrefix(file, root))] = file
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "overlay.json")
	if err := os.WriteFile(file, text, 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}
