//go:build long

package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestLargeManualFiles runs the commands of the manual that need a file or a server, with files of the
// names that it uses.
func TestLargeManualFiles(t *testing.T) {
	text := readManual(t)
	server := startServer(t, "serve", "--addr", "127.0.0.1:0")
	defer server.cancel()
	chdirToManualFiles(t)
	ran := 0
	for _, args := range commandLines(text) {
		switch {
		case len(args) == 0 || !slices.Contains([]string{"open", "match", "export", "claims"}, args[0]):
			continue // TestDocumentCommands runs it
		case args[0] == "open":
			args = append(args, "--no-browser", "--addr", server.host)
		case args[len(args)-1] == "-":
			args[len(args)-1] = "om2.log" // in place of what the pipe would bring
		}
		ran++
		if r := runViz(args...); r.code == exitUsage || r.code == exitPanic || r.stdout == "" {
			t.Errorf("viz %s ends with %d, want output and no usage error or panic: %s", strings.Join(args, " "), r.code, r.stderr)
		}
	}
	if ran < 5 {
		t.Errorf("the manual has only %d commands with files", ran)
	}
}

// chdirToManualFiles changes to a folder with the files that the manual names.
func chdirToManualFiles(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	write := func(name string, text []byte) {
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for name, from := range map[string]string{
		"MC.out": "commit-shipped.out", "MC.tla": "Commit.tla", "trace.itf.json": "quint-commit.itf.json",
		"spec.dot": "commit-shipped.dot", "shipped.dot": "commit-shipped.dot", "patched.dot": "commit-patched.dot",
	} {
		text, err := os.ReadFile(tracesDir + from)
		if err != nil {
			t.Fatal(err)
		}
		write(name, text)
	}
	for _, node := range []string{"n1", "n2"} {
		write(node+".ndjson", []byte(`{"ts":1,"nid":"`+node+`","name":"vote"}`))
	}
	write("om1.log", []byte(snapshotCreatedLog))
	write("om2.log", []byte(deleteFailedLog))
	if err := os.Mkdir(filepath.Join(dir, "logs"), 0o755); err != nil {
		t.Fatal(err)
	}
	write("logs/om2.log", []byte(deleteFailedLog))
	t.Chdir(dir)
}
