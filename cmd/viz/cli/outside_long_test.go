//go:build long

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/clitest"
)

// TestLargeOutsideModule checks that the module of "viz new --module" builds and passes its tests
// without a network, has the commands, and does not link the reports.
func TestLargeOutsideModule(t *testing.T) {
	clitest.DependOnSources(t)
	clone, err := app.FindModule()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	wantLines(t, mustRun(t, exitOK, "new", "--module", ".", "--source", clone.Root, "two-phase-commit"), "go run . check two-phase-commit")
	workspace := "off"
	run := func(wantCode int, name string, args ...string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), name, args...)
		cmd.Env = append(cmd.Environ(), "GOPROXY=off", "GOWORK="+workspace)
		out, err := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != wantCode {
			t.Fatalf("%s %q: %v, want exit code %d\n%s", name, args, err, wantCode, out)
		}
		return string(out)
	}
	mustRun(t, exitOK, "new", "--one-file", "HDDS-8")
	copySkeletonTests(t, clone.Root, "hdds8")
	mustRun(t, exitOK, "new", "HDDS-7")             // a second report joins the module
	run(0, "go", "list", "-deps", "-test", "./...") // fails if go.mod or go.sum lacks anything
	deps := run(0, "go", "list", "-deps")
	if strings.Contains(deps, "interleave/scenarios/hdds") || !strings.Contains(deps, "github.com/google/go-cmp/cmp\n") {
		t.Errorf("the program imports a report, or not what its tests need:\n%s", deps)
	}
	// With -trimpath, go would compile all of the clone again as a dependency, but not in a workspace.
	workspace = filepath.Join(t.TempDir(), "go.work")
	module, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	run(0, "go", "work", "init", module, clone.Root)
	run(0, "go", "test", "-vet=off", "-ldflags=-s -w", "./...")
	lacks := run(0, "go", "test", "-vet=off", "-ldflags=-s -w", "-v", "./scenarios/hdds8")
	wantParts(t, "the output of the copied tests", lacks, "to finish the draft: it has no stories")
	binary := filepath.Join(t.TempDir(), "mine.exe")
	run(0, "go", "build", "-ldflags=-s -w", "-o", binary)
	wantLines(t, run(exitViolated, binary, "check", "two-phase-commit"), "failed: durable")
	run(exitOK, binary, "check", "two-phase-commit", "--setup", "patched")
	run(exitViolated, binary, "step", "hdds-8", "-p", "report")
	wantLines(t, run(exitOK, binary, "step", "two-phase-commit", "w1"), "1  w1  n1 receives the write")
	wantLines(t, run(exitOK, binary, "list"), "  not looked up in two-phase-commit yet", "  not looked up in Ozone yet")
	if out := run(exitUsage, binary, "step", "two-phase-commit", "-p", "none"); !strings.Contains(out, "mine.exe list two-phase-commit") {
		t.Errorf("the error is %q, want it to suggest mine.exe list two-phase-commit", out)
	}
}

// copySkeletonTests gives a one-file draft its tests as the manual says: it copies the skeleton's test file, and
// changes only the package name.
func copySkeletonTests(t *testing.T, clone, draft string) {
	t.Helper()
	tests, err := os.ReadFile(filepath.Join(clone, "scenarios/skeleton/skeleton_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	renamed := strings.Replace(string(tests), "package skeleton", "package "+draft, 1)
	writeFiles(t, filepath.Join("scenarios", draft), map[string]string{draft + "_test.go": renamed})
}
