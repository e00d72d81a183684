package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/export"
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

func TestErrors(t *testing.T) {
	wantUsageErrors(t, map[string]string{
		"ls":                          `viz has no command "ls": did you mean list?`,
		"lst":                         `viz has no command "lst": did you mean list?`,
		"run":                         `viz has no command "run": viz --help lists them`,
		"nonsense":                    `viz has no command "nonsense": viz --help lists them`,
		"claims nope":                 `there is no report "nope": viz list prints them`,
		"claims hdds-17458 b":         `leave out "b"`,
		"help nonsense":               `viz has no command "nonsense"`,
		"completion powr":             `viz completion has no command "powr": viz completion --help lists them`,
		"completion bas":              `viz completion has no command "bas": did you mean bash?`,
		"--frob":                      "unknown flag: --frob: viz --help lists the flags",
		"step --frob":                 "unknown flag: --frob: viz step --help lists the flags",
		"step -p":                     "flag needs an argument: 'p' in -p",
		"--base ftp://x list":         "it must begin with http:// or https:// and a host",
		"--base http:/x list":         "it must begin with http:// or https:// and a host",
		"--base http://:80 list":      "it must begin with http:// or https:// and a host",
		"--base https://*.x.org list": "its host must be one name or address",
		"--base https://[a-z]/ list":  "it must be a URL like",
		"--base http://x/?y list":     "it must be host and path only",
		"--base http://x/{y}/ list":   "its path must be",
		"--base http://x/a//b list":   "its path must be",
		"--base http://x/a/../b list": "its path must be",
		"--base http://%zz list":      "it must be a URL like",
		"--trusted-proxy 10.0.0.1/33": "it must be the address of a proxy, or its network",
		"serve --trusted-proxy nginx": "it must be the address of a proxy, or its network",
		"version 1":                   `version takes no "1"`,
		"serve here":                  `serve takes no "here"`,
		"completion bash x":           `completion bash takes no "x": leave it out`,
		"serve --sockets x":           `--sockets takes a whole number, not "x"`,
		"check --max-memory x":        `--max-memory takes a number, not "x"`,
		"check --timeout 5":           `--timeout takes a time like 30s or 24h, not "5"`,
		"mutants --threads -1":        "--threads is a number from 0 to 1024, not -1",
		"step /l/x":                   `the short link "x" cannot be one: copy all of it`,
		"list nope":                   `there is no report "nope": viz list prints them`,
		"list hdds-17458 b":           `leave out "b"`,
	})
}

func TestStepErrors(t *testing.T) {
	wantUsageErrors(t, map[string]string{
		"step":                                                     "step needs a report or a link",
		"step hdds-17485":                                          `there is no report "hdds-17485": did you mean hdds-17458?`,
		"step hdds-17458 --setup nope":                             `has no setup "nope": viz list hdds-17458 prints them`,
		"step hdds-17458 --setup pached":                           `has no setup "pached": did you mean patched?`,
		"step hdds-17458 -p reprot":                                `has no preset "reprot": did you mean report?`,
		"step hdds-17458 --set om9=wait":                           `has no switch or setting "om9"`,
		"step hdds-17458 --set om1=nope":                           `om1 has no choice "nope": it is one of shipped, `,
		"step hdds-17458 --set om1":                                `--set needs a key and its choice, as in om1=wait, not "om1"`,
		"step hdds-17458 --set om3=wait":                           "there is no om3 with oms=2: set oms=3",
		"step hdds-17458 -p nope":                                  `has no preset "nope": viz list hdds-17458 prints them`,
		"step hdds-17458 a1 flsh:om1":                              `has no event "flsh:om1": did you mean flush:om1 or`,
		"step hdds-17458 a1.a9 s1":                                 `has no event "a9": did you mean a1 or a2 or a3?`,
		"step hdds-17458 1a":                                       `has no event "1a": viz list`,
		"step hdds-17458 " + strings.Repeat("a1.", 2001):           "the run has 2001 events",
		"step hdds-17458 -p report " + strings.Repeat("a1.", 1974): "the run has 2001 events",
		"step hdds-17458 " + strings.Repeat("in1-2.", 1996):        "the link has 120",
	})
}

func TestFileErrors(t *testing.T) {
	folder := t.TempDir()
	file := filepath.Join(folder, "events")
	large := filepath.Join(folder, "large")
	for name, text := range map[string]string{file: "a1 # fine\nnonsense", large: strings.Repeat("#", export.MaxRead+1)} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	wantUsageErrors(t, map[string]string{
		"step hdds-17458 -f " + filepath.Join(folder, "none"): "there is no file " + filepath.Join(folder, "none") + ": give the path of one",
		"step hdds-17458 -f " + folder:                        folder + " is a folder: give the path of a file",
		"step hdds-17458 -f " + large:                         "more than 8 MiB",
		"step hdds-17458 -f " + file:                          `in the file of -f, line 2, event 2: hdds-17458 has no event "nonsense"`,
	})
}

func TestLongestSchedule(t *testing.T) {
	mustRun(t, exitOK, "step", "hdds-17458", "--set", "pause=on", strings.Repeat("p1.u1.", 1000))
}

func TestHelp(t *testing.T) {
	for _, args := range [][]string{{"--help"}, {"help"}, {"help", "step"}, {"step", "--help"}, {"completion"}, {"completion", "zsh"}} {
		if out := mustRun(t, exitOK, args...); !strings.Contains(out, "viz") {
			t.Errorf("viz %q prints %q, want a text that names viz", args, out)
		}
	}
}

func TestHelpShowsNoValueForASwitch(t *testing.T) {
	var visit func(*cobra.Command)
	visit = func(cmd *cobra.Command) {
		out := mustRun(t, exitOK, append(strings.Fields(cmd.CommandPath())[1:], "--help")...)
		for _, flag := range []string{"--help ", "--json "} {
			if !strings.Contains(out, flag) {
				t.Errorf("the help of %s lacks %q", cmd.CommandPath(), flag)
			}
		}
		for _, noise := range []string{"[=true|false]", "(default false)"} {
			if strings.Contains(out, noise) {
				t.Errorf("the help of %s has %q, want it left out", cmd.CommandPath(), noise)
			}
		}
		for _, sub := range cmd.Commands() {
			visit(sub)
		}
	}
	visit(rootCommand(new(app.Program)))
}

func TestFlagsAnywhere(t *testing.T) {
	want := mustRun(t, exitViolated, "step", "hdds-17458", "--preset", "report", "--json", "--base", "http://x/")
	for _, args := range []string{
		"--json --base http://x step hdds-17458 -p report",
		"-p report --json step --base=http://x/ hdds-17458",
		"step --json -p report --base http://x hdds-17458",
	} {
		if got := mustRun(t, exitViolated, strings.Fields(args)...); got != want {
			t.Errorf("viz %s printed\n%s, not\n%s", args, got, want)
		}
	}
}

// closedWriter fails like a pipe without a reader.
type closedWriter struct{}

func (closedWriter) Write([]byte) (int, error) { return 0, errors.New("nobody reads") }

func TestClosedOutput(t *testing.T) {
	for _, args := range [][]string{
		{"list"},
		{"step", "hdds-17458", "-p", "report"},
		{"version"},
		{"serve", "--addr", "127.0.0.1:0", "--data", t.TempDir()},
	} {
		var stderr bytes.Buffer
		code := Main(context.Background(), testScenarios, args, strings.NewReader(""), closedWriter{}, &stderr)
		if want := "viz: cannot write the output: nobody reads\n"; code != exitUsage || stderr.String() != want {
			t.Errorf("viz %q ended with %d and said %q, not %q", args, code, stderr.String(), want)
		}
	}
}

func TestVersion(t *testing.T) {
	if out := mustRun(t, exitOK, "version"); !strings.HasPrefix(out, "viz ") || !strings.HasSuffix(out, ", "+runtime.Version()+"\n") {
		t.Errorf("version prints %q, want viz at the start and %s at the end", out, runtime.Version())
	} else if flag := mustRun(t, exitOK, "--version"); flag != out {
		t.Errorf("--version prints %q, want %q as from version", flag, out)
	}
	for _, args := range [][]string{{"-v"}, {"--version", "list"}, {"nothing", "--version"}} {
		if out := mustRun(t, exitOK, args...); out != mustRun(t, exitOK, "version") {
			t.Errorf("viz %s prints %q, want the same as viz version", args, out)
		}
	}
	var v struct {
		Version, Revision, Go string
		Dirty                 bool
	}
	decodeJSONLine(t, mustRun(t, exitOK, "version", "--json"), &v)
	if v.Version == "" || v.Go != runtime.Version() {
		t.Errorf("version --json prints %+v, want a version and the Go version %s", v, runtime.Version())
	}
	for _, c := range []struct {
		build app.BuildInfo
		want  string
	}{
		{app.BuildInfo{Version: "v1.2.0"}, "v1.2.0"},
		{app.BuildInfo{Version: "(devel)", Revision: "0123abc", Dirty: true}, "(devel), revision 0123abc, dirty"},
	} {
		if got := fmt.Sprint(c.build); got != c.want {
			t.Errorf("a build is called %q, not %q", got, c.want)
		}
	}
}

// TestWriteErrorIsReported checks that commands fail if their output cannot be written.
func TestWriteErrorIsReported(t *testing.T) {
	for _, line := range []string{"--help", "help", "step --help", "completion bash", "completion", "version", "list", "step hdds-17458"} {
		var stderr strings.Builder
		code := Main(t.Context(), testScenarios, strings.Fields(line), strings.NewReader(""), fullDiskWriter{}, &stderr)
		if code != exitUsage || !isLine(stderr.String()) || !strings.Contains(stderr.String(), "no space left") {
			t.Errorf("on a full disk viz %s ends with %d and says %q, want %d and one line with \"no space left\"",
				line, code, &stderr, exitUsage)
		}
	}
}

// fullDiskWriter fails like a full disk.
type fullDiskWriter struct{}

func (fullDiskWriter) Write([]byte) (int, error) { return 0, errors.New("no space left on device") }
