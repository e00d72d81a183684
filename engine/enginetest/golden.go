package enginetest

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var update = flag.Bool("update", false, "rewrite golden files and stories with what comes out now")

// Update reports whether golden files are to be rewritten.
func Update() bool { return *update }

// Golden fails unless got is the content of file. With -update, it writes got into the file instead.
func Golden(t *testing.T, file, got string) {
	t.Helper()
	want, err := os.ReadFile(file)
	if err != nil && !Update() {
		t.Fatalf("%v: run the test with -update to write the file", err)
	}
	EmbeddedGolden(t, file, string(want), got, "if that is meant, run the test with -update")
}

// EmbeddedGolden is like [Golden] for a file that the program embeds. It compares got with the embedded text, so it
// also fails if the program lacks the file. advice says how to refresh the file. It reports whether the check passed.
func EmbeddedGolden(t *testing.T, file, embedded, got, advice string) bool {
	t.Helper()
	if got == embedded {
		return true
	}
	if Update() {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return true
	}
	diff := cmp.Diff(strings.Split(embedded, "\n"), strings.Split(got, "\n"))
	t.Errorf("the result differs from %s (- was, + is): %s\n%s", file, advice, diff)
	return false
}
