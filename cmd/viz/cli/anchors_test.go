package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"interleave/engine/anchor"
	"interleave/engine/ozone/terms"
	"interleave/scenarios"
)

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

// anchorOutput is what `viz anchors --json` prints of a use.
type anchorOutput struct {
	Scenario, Kind, Use, Level, Words, Repository, Place, File, Revision, Link string
	State                                                                      *string
	MovedTo                                                                    string
}

// TestAnchorsJSON checks that without a checkout every use of every scenario is listed, as not
// looked up, and each links to its file at its revision.
func TestAnchorsJSON(t *testing.T) {
	all := 0
	files := [][]string{{terms.Anchors()}}
	for _, s := range scenarios.All() {
		files = append(files, s.Anchors)
	}
	for _, f := range files {
		anchors, err := anchor.Of(f)
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range anchors {
			all += len(a.Uses)
		}
	}
	kinds := map[string]int{}
	n := 0
	for text := range strings.Lines(mustRun(t, exitOK, "anchors", "--json")) {
		var a anchorOutput
		decodeJSONLine(t, text, &a)
		n++
		kinds[a.Kind]++
		if a.State != nil || a.Place == "" || a.Link != "https://github.com/apache/"+a.Repository+"/blob/"+a.Revision+"/"+a.File {
			t.Errorf("%s", text)
		}
	}
	if n != all || kinds["event"] == 0 || kinds["guard"] == 0 || kinds["rule"] == 0 || kinds["log"] == 0 || kinds["term"] == 0 || len(kinds) != 5 {
		t.Errorf("%d uses are printed, the data have %d: %v", n, all, kinds)
	}
}

// minimalCheckout is an Ozone checkout with only one anchored class, whose text has changed.
var minimalCheckout = map[string]string{
	"hadoop-hdds/README.md": "", "hadoop-hdds/A.java": "class A { }",
	"hadoop-ozone/ozone-manager/src/main/java/org/apache/hadoop/ozone/om/ratis/OzoneManagerDoubleBuffer.java": "class OzoneManagerDoubleBuffer { void pause() { stop(); } }",
}

// TestAnchorsCheckout checks that a missing anchor sets the exit code, in a plain folder and in a
// bare repository.
func TestAnchorsCheckout(t *testing.T) {
	dir := t.TempDir()
	writeFiles(t, dir, minimalCheckout)
	text := mustRun(t, exitBroken, "anchors", "hdds-17458", "--ozone", dir)
	for _, want := range []string{
		"→ OzoneManagerDoubleBuffer.pause\n    event pause\n    ozone 78d5650c313f hadoop-ozone/ozone-manager/src/main/java/org/apache/hadoop/ozone/om/ratis/OzoneManagerDoubleBuffer.java\n    changed since\n",
		"✕ OzoneManagerDoubleBuffer.unpause\n", "1 changed since, ", " gone, ", " not looked up\n",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is not in\n%s", want, text)
		}
	}
	if strings.Contains(text, "✓") {
		t.Errorf("something is there:\n%s", text)
	}
	if _, err := exec.LookPath("git"); err != nil {
		t.Fatal("git is missing, and the check needs it: ", err)
	}
	for _, args := range [][]string{{"init", "-q"}, {"add", "."}, {"-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "-qm", "a"}} {
		if _, err := runGit(t.Context(), dir, args...); err != nil {
			t.Fatal(err)
		}
	}
	revision, err := runGit(t.Context(), dir, "rev-parse", "--short=12", "HEAD")
	if err != nil {
		t.Fatal(err)
	}
	want := strings.TrimSuffix(text, "\n\n") + " · against Ozone " + string(revision) + "\n"
	for _, of := range []string{dir, filepath.Join(dir, ".git")} {
		if got := mustRun(t, exitBroken, "anchors", "hdds-17458", "--ozone", of); got != want {
			t.Errorf("%s:\n%s\nwant\n%s", of, got, want)
		}
	}
}

// TestAnchorsRejectsNonCheckout checks the error for a path that is not a checkout.
func TestAnchorsRejectsNonCheckout(t *testing.T) {
	dir := t.TempDir()
	writeFiles(t, dir, minimalCheckout)
	for _, c := range []struct{ flag, dir, want string }{
		{"--ratis", dir, "has no folder ratis-common, so it is no checkout of Ratis"},
		{"--ozone", filepath.Join(dir, "hadoop-ozone"), "has no folder hadoop-hdds, so it is no checkout of Ozone"},
		{"--ozone", filepath.Join(dir, "none"), "is no folder"},
		{"--ozone", filepath.Join(dir, "hadoop-hdds", "README.md"), "is no folder"},
	} {
		if r := runViz("anchors", c.flag, c.dir); r.code != exitUsage || !strings.Contains(r.stderr, c.want) || strings.Count(r.stderr, "\n") != 1 || r.stdout != "" {
			t.Errorf("%s %s: %d, %q", c.flag, c.dir, r.code, r.stderr)
		}
	}
	if r := runViz("anchors", "hdds-17458", "hdds-17579"); r.code != exitUsage || !strings.Contains(r.stderr, "anchors takes one report") {
		t.Errorf("two scenarios: %d, %q", r.code, r.stderr)
	}
}
