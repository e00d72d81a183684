package cli

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"interleave/engine"
)

// TestLargeOutsideModule checks that another module can run the commands on its own model,
// and that it does not link the reports.
func TestLargeOutsideModule(t *testing.T) {
	dir := writeOutsideModule(t)
	run := func(wantCode int, name string, args ...string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), name, args...)
		cmd.Dir = dir
		cmd.Env = append(cmd.Environ(), "GOPROXY=off", "GOWORK=off")
		out, err := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != wantCode {
			t.Fatalf("%s %q: %v, want exit code %d\n%s", name, args, err, wantCode, out)
		}
		return string(out)
	}
	if deps := run(0, "go", "list", "-deps"); strings.Contains(deps, "interleave/scenarios/hdds") {
		t.Errorf("package cli imports a report:\n%s", deps)
	}
	binary := filepath.Join(dir, "outside.exe")
	run(0, "go", "build", "-ldflags=-s -w", "-o", binary)
	wantLines(t, run(exitBroken, binary, "check", "mutex"), "failed: exclusive")
	wantLines(t, run(exitOK, binary, "step", "mutex", "a1"), "1  a1  c1 takes the lock")
	wantLines(t, run(exitBroken, binary, "step", "mutex", "a1.a2"), "✕ exclusive  broken  both hold the lock")
}

// writeOutsideModule returns a temporary module with the program of testdata/outside. It has the
// requirements of this module, so it builds without a download.
func writeOutsideModule(t *testing.T) string {
	t.Helper()
	root, err := moduleRoot()
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for _, path := range []string{"testdata/outside/main.go", filepath.Join(root, "go.mod"), filepath.Join(root, "go.sum")} {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		files[filepath.Base(path)] = string(text)
	}
	files["go.mod"] = strings.Replace(files["go.mod"], "module interleave", "module example.org/outside", 1) +
		fmt.Sprintf("\nrequire interleave v0.0.0\nreplace interleave => %q\n", root)
	dir := t.TempDir()
	writeFiles(t, dir, files)
	return dir
}

func TestPanicWhileBuildingScenarios(t *testing.T) {
	var stderr strings.Builder
	load := func() []*engine.Scenario { panic("bad preset") }
	code := Main(t.Context(), load, []string{"list"}, strings.NewReader(""), io.Discard, &stderr)
	if got := stderr.String(); code != exitPanic || !isLine(got) || !strings.Contains(got, "bad preset") {
		t.Errorf("exit code %d, stderr %q; want %d and one line with the cause", code, got, exitPanic)
	}
}

func TestLoadWithoutScenarios(t *testing.T) {
	var stderr strings.Builder
	none := func() []*engine.Scenario { return nil }
	if code := Main(t.Context(), none, []string{"load"}, strings.NewReader(""), io.Discard, &stderr); code != exitUsage {
		t.Errorf("exit code %d, want %d: %s", code, exitUsage, &stderr)
	}
}
