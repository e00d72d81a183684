//go:build long

package cli

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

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
	text := mustRun(t, exitViolated, "anchors", "hdds-17458", "--ozone", dir)
	for _, want := range []string{
		"→ OzoneManagerDoubleBuffer.pause\n    event pause\n    ozone 376c0bac6e58 hadoop-ozone/ozone-manager/src/main/java/org/apache/hadoop/ozone/om/ratis/OzoneManagerDoubleBuffer.java\n    changed since\n",
		"✕ OzoneManagerDoubleBuffer.unpause\n", "1 changed since, ", " gone, ", " not looked up\n",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is not in\n%s", want, text)
		}
	}
	if strings.Contains(text, "✓") {
		t.Errorf("an anchor is marked as found, want no ✓ in\n%s", text)
	}
	if _, err := exec.LookPath("git"); err != nil {
		t.Fatal("git is missing, and the check needs it: ", err)
	}
	for _, args := range [][]string{
		{"init", "-q"},
		{"add", "."},
		{"-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "-qm", "a"},
	} {
		if out, err := exec.CommandContext(t.Context(), "git", append([]string{"-C", dir}, args...)...).CombinedOutput(); err != nil {
			t.Fatalf("git %q: %v: %s", args, err, out)
		}
	}
	revision, err := exec.CommandContext(t.Context(), "git", "-C", dir, "rev-parse", "--short=12", "HEAD").Output()
	if err != nil {
		t.Fatal(err)
	}
	want := strings.TrimSuffix(text, "\n\n") + " · against Ozone " + string(revision) + "\n"
	for _, of := range []string{dir, filepath.Join(dir, ".git")} {
		if got := mustRun(t, exitViolated, "anchors", "hdds-17458", "--ozone", of); got != want {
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
		wantRefusal(t, "anchors "+c.flag+" "+c.dir, runViz("anchors", c.flag, c.dir), c.want)
	}
	r := runViz("anchors", "hdds-17458", "hdds-17579")
	wantExit(t, "anchors with two scenarios", r, exitUsage)
	wantParts(t, "anchors with two scenarios: stderr", r.stderr, "anchors takes one report")
}
