package cli

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine/export"
	"interleave/engine/recorded"
)

// writeUTF16File writes a text as shells on Windows do.
func writeUTF16File(t *testing.T, order binary.AppendByteOrder, text string) string {
	t.Helper()
	var b []byte
	for _, u := range utf16.Encode([]rune("\ufeff" + text)) {
		b = order.AppendUint16(b, u)
	}
	return writeTempFile(t, string(b))
}

// TestEventFileEncodings checks that UTF-16 is decoded and that binary files are rejected.
func TestEventFileEncodings(t *testing.T) {
	want := mustRun(t, exitOK, "step", "--json", "hdds-17458", "a1.s1.f1")
	for _, order := range []binary.AppendByteOrder{binary.LittleEndian, binary.BigEndian} {
		if got := mustRun(t, exitOK, "step", "--json", "hdds-17458", "-f", writeUTF16File(t, order, "a1 # é\r\ns1.f1\r\n")); got != want {
			t.Errorf("from a UTF-16 file in %v the run is\n%s\nwant\n%s", order, got, want)
		}
	}
	wantUsageErrors(t, map[string]string{
		"step hdds-17458 -f " + writeTempFile(t, "a\x001\x00"): "it is no text in UTF-8: save it as UTF-8",
		"step hdds-17458 -f " + writeTempFile(t, "a1\xff"):     "it is no text in UTF-8: save it as UTF-8",
		"step hdds-17458 -f " + writeTempFile(t, "\xff\xfea"):  "\ufffd", // half a character is an unknown event,
		"step " + strings.Repeat("/s/hdds-17458?e=", 130_000):  "this has 2080000 characters, and a link has at most 12000",
	})
}

// TestEventSpellings checks codes, long names and separators, in arguments and in files. Events of
// a file come first.
func TestEventSpellings(t *testing.T) {
	want := mustRun(t, exitOK, "step", "--json", "hdds-17458", "a1.s1.f1")
	file := filepath.Join(t.TempDir(), "events.txt")
	for name, text := range map[string]string{
		"spaces":       "a1 s1  f1\n",
		"long names":   "apply:om1\nswap:om1\nflush:om1",
		"CRLF":         "# the report\r\napply:om1 # CreateSnapshot\r\ns1,\r\n\r\nf1\r\n",
		"byte order":   "\ufeffa1, s1, f1",
		"comment last": "a1.s1.f1#.f1",
	} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := mustRun(t, exitOK, "step", "--json", "hdds-17458", "-f", file); got != want {
			t.Errorf("%s: a file with %q gives\n%s, not\n%s", name, text, got, want)
		}
		if got := runVizWithStdin(text, "step", "--json", "-f", "-", "hdds-17458"); got.stdout != want || got.code != exitOK || got.stderr != "" {
			t.Errorf("%s: stdin with %q gives\n%+v, not\n%s", name, text, got, want)
		}
	}
	for _, args := range []string{"a1 s1 f1", "a1,s1.f1", "apply:om1.swap:om1 flush:om1"} {
		if got := mustRun(t, exitOK, append([]string{"step", "--json", "hdds-17458"}, strings.Fields(args)...)...); got != want {
			t.Errorf("%s gives\n%s, not\n%s", args, got, want)
		}
	}
	if got := runVizWithStdin("a1 # and\n", "step", "--json", "hdds-17458", "-f", "-", "s1", "f1"); got.stdout != want {
		t.Errorf("stdin and arguments give\n%s, not\n%s", got.stdout, want)
	}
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

func TestModulesComeOnlyFromTheSameFolder(t *testing.T) {
	trace, err := os.ReadFile(formsDir + "module-path.json")
	root := t.TempDir()
	write := func(name, text string) string {
		path := filepath.Join(root, name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600))
		return path
	}
	naming := func(module string) string { return strings.Replace(string(trace), "../other/Private", module, 1) }
	private := write("other/Private.tla", "---- MODULE Private ----\nStep == TRUE\n====\n")
	write("runs/Near.tla", "---- MODULE Near ----\nStep == TRUE\n====\n")
	want := map[string]int{write("runs/path.json", string(trace)): 1, write("runs/near.json", naming("Near")): 2}
	if os.Symlink(private, filepath.Join(root, "runs/Private.tla")) == nil { // Windows needs a privilege
		want[write("runs/link.json", naming("Private"))] = 1
	}
	if err != nil {
		t.Fatal(err)
	}
	for path, files := range want {
		if got, err := runarg.ReadFilesAsScenario(t.Context(), []string{path}, recorded.Fields{}); err != nil || len(got.Files) != files {
			t.Errorf("%s: %d files, want %d: %v", path, len(got.Files), files, err)
		}
	}
}

// After the last file, a word that is an event stays one. Before it, the same word is a folder.
func TestFolderWithTheNameOfAnEvent(t *testing.T) {
	graph, err := filepath.Abs(tracesDir + "oven/Clock.dot")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	afterEvent := runViz("step", "--json", graph, "s1").stdout
	atStart := runViz("step", "--json", graph).stdout
	if afterEvent == "" || afterEvent == atStart {
		t.Fatalf("the event s1 gives %q, want another step than the start", afterEvent)
	}
	for _, name := range []string{"s1", "s99", "Tick:1"} {
		if err := os.Mkdir(name, 0o755); err != nil && !strings.Contains(name, ":") { // Windows allows no colon
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		args []string
		want string
	}{
		{args: []string{graph, "s1"}, want: afterEvent},
		{args: []string{graph, "Tick:1"}, want: afterEvent},
		{args: []string{graph, "s99", "s1"}, want: afterEvent},
		{args: []string{"s1", graph}, want: atStart},
	} {
		if got := runViz(append([]string{"step", "--json"}, c.args...)...); got.stdout != c.want {
			t.Errorf("%q: got %.200s%s, want %.200s", c.args, got.stdout, got.stderr, c.want)
		}
	}
}
