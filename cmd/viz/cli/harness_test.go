package cli

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios"
)

// testTimeout is how long a test waits for what must happen at once.
const testTimeout = 2 * time.Minute

// The exit codes are released, so the tests have their own copy.
const (
	exitOK       = 0
	exitViolated = 1
	exitUsage    = 2
	exitUnknown  = 3
	exitPanic    = 4
)

// commandResult is what one command line did.
type commandResult struct {
	code           int
	stdout, stderr string
}

// runViz runs a command line with an empty stdin.
func runViz(args ...string) commandResult { return runVizWithStdin("", args...) }

// testScenarios builds the scenarios once. Under the race detector each build takes a fifth of a
// second.
var testScenarios = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.Verified()) })

func runVizWithStdin(stdin string, args ...string) commandResult {
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout) // ends a server
	defer cancel()
	var stdout, stderr bytes.Buffer
	code := Main(ctx, testScenarios, args, strings.NewReader(stdin), &stdout, &stderr)
	return commandResult{code, stdout.String(), stderr.String()}
}

// mustRun returns the output of a command line. It fails the test on another exit code or any
// output to stderr.
func mustRun(t *testing.T, code int, args ...string) string {
	t.Helper()
	r := runViz(args...)
	if r.code != code || r.stderr != "" {
		t.Fatalf("viz %q ended with %d, not %d, and said %q", args, r.code, code, r.stderr)
	}
	return r.stdout
}

// columnGap matches the padding between columns.
var columnGap = regexp.MustCompile(`(\S) {2,}`)

// wantLines fails unless every line is one of the text's lines, up to the width
// of columns.
func wantLines(t *testing.T, text string, lines ...string) {
	t.Helper()
	narrow := "\n" + columnGap.ReplaceAllString(text, "$1  ")
	for _, line := range lines {
		if !strings.Contains(narrow, "\n"+columnGap.ReplaceAllString(line, "$1  ")+"\n") {
			t.Errorf("the line %q is missing in\n%s", line, text)
		}
	}
}

// wantParts fails for each of the parts that the text lacks. what names the text.
func wantParts(t *testing.T, what, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%s: want %q in\n%s", what, part, text)
		}
	}
}

// wantExit fails unless the command, which what names, has exited with the code.
func wantExit(t *testing.T, what string, r commandResult, code int) {
	t.Helper()
	if r.code != code {
		t.Errorf("%s: exit code %d, want %d; stderr is %q", what, r.code, code, r.stderr)
	}
}

// wantRefusal fails unless the command has exited with exitUsage, left stdout empty and written
// one line with all the parts to stderr.
func wantRefusal(t *testing.T, what string, r commandResult, parts ...string) {
	t.Helper()
	wantExit(t, what, r, exitUsage)
	if r.stdout != "" {
		t.Errorf("%s: stdout is %q, want nothing", what, r.stdout)
	}
	if !isLine(r.stderr) {
		t.Errorf("%s: stderr is %q, want one line", what, r.stderr)
	}
	wantParts(t, what+": stderr", r.stderr, parts...)
}

// isLine reports whether a text is one line.
func isLine(text string) bool {
	return strings.HasSuffix(text, "\n") && strings.Count(text, "\n") == 1
}

// wantUsageErrors checks that each command line, with and without --json, exits with exitUsage and
// one line that contains its message.
func wantUsageErrors(t *testing.T, want map[string]string) {
	t.Helper()
	for args, words := range want {
		for _, more := range []string{"", " --json"} {
			if more != "" && strings.HasSuffix(args, "-p") {
				continue // --json would be the preset
			}
			r := runViz(splitArguments(args + more)...)
			what := fmt.Sprintf("viz %.80s%s", args, more)
			wantRefusal(t, what, r, words)
			if !strings.HasPrefix(r.stderr, "viz: ") {
				t.Errorf("%s: stderr is %q, want the prefix %q", what, r.stderr, "viz: ")
			}
		}
	}
}

// splitArguments splits a command line at spaces, except those in the name of the temporary folder.
func splitArguments(line string) []string {
	const placeholder = "<temp>"
	temp := filepath.Clean(os.TempDir())
	args := strings.Fields(strings.ReplaceAll(line, temp, placeholder))
	for i, arg := range args {
		args[i] = strings.ReplaceAll(arg, placeholder, temp)
	}
	return args
}

func writeTempFile(t *testing.T, text string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "events.txt")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// writeFiles writes files into a folder.
func writeFiles(t *testing.T, dir string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// writeLogFile writes a log into a folder of the test.
func writeLogFile(t *testing.T, name, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

const tracesDir = "../../../engine/recorded/testdata/"

const formsDir = tracesDir + "forms/"

const (
	pausedRun  = "/s/hdds-17458?p=limit-paused"
	crashedRun = "/s/hdds-17458?v=om1.wait.om2.wait.crash.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2.cx2"
	stalledRun = "/s/hdds-16832?v=a.add-always.b.add-always.c.add-always.cut.on&e=st1.bs2"
)

// writeFolder writes files into a new folder.
func writeFolder(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
