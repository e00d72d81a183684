//go:build long

package cli

import (
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/clitest"
)

// TestNew checks that a new report compiles and is on the list of all scenarios.
// An overlay shows the new files to the go command as part of this module.
func TestNew(t *testing.T) {
	clitest.DependOnSources(t)
	module, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	root := copyModuleFiles(t)
	t.Chdir(filepath.Join(root, "scenarios"))
	out := mustRun(t, exitOK, "new", "HDDS-7")
	if !strings.Contains(out, "scenarios/hdds7 has actions.go, drawing.go, invariants.go, presets.go, scenario.go, hdds7_test.go, state.go, stories/report.txt, wording.go\n") {
		t.Errorf("new HDDS-7 prints\n%s\nwant a line that lists the nine files of scenarios/hdds7", out)
	}
	wantUsageErrors(t, map[string]string{
		"new hdds7": "scenarios/hdds7 exists already: remove it first, or go on with it",
		"new x_7":   `"x_7" cannot be the name of a report: use up to 40 letters, digits and hyphens`,
		"new main":  "main cannot be the name of a Go package: choose another name",
		"new":       "new takes one name, like etcd-14370 or two-phase-commit",
	})
	mustRun(t, exitOK, "new", "two-phase-commit")
	t.Chdir(t.TempDir())
	wantUsageErrors(t, map[string]string{"new hdds-8": "is not in a clone of this program: go to one first"})
	build := exec.CommandContext(t.Context(), "go", "build", "-overlay", writeOverlay(t, module, root), "interleave/scenarios")
	build.Dir = module
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("building the scenarios with the new drafts: %v\n%s", err, out)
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
