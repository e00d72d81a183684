//go:build unix

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// These tests make symbolic links, for which Windows needs a privilege.

func TestMatchFollowsNoLink(t *testing.T) {
	outside := writeFolder(t, map[string]string{"om2.log": deleteFailedLog})
	dir := writeFolder(t, map[string]string{"om1.log": snapshotCreatedLog})
	for name, target := range map[string]string{"om2.log": filepath.Join(outside, "om2.log"), "more": outside, "loop": "."} {
		if err := os.Symlink(target, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	if got, stderr := runMatchJSON(t, "hdds-17458", dir); got.String() != "maybe; om1 -loop -more -om2.log" {
		t.Errorf("match gives %q, want \"maybe; om1 -loop -more -om2.log\"; stderr is %q", got.String(), stderr)
	}
}

// TestModuleNamesItsCloneRelatively checks that a module can be moved together with its clone, also
// if it was named through a symbolic link.
func TestModuleNamesItsCloneRelatively(t *testing.T) {
	clone := copyModuleFiles(t)
	t.Chdir(t.TempDir())
	if err := os.Symlink(filepath.Join(clone, "scenarios"), "link"); err != nil {
		t.Fatal(err)
	}
	for dir, want := range map[string]string{
		"mine":              "../../" + filepath.Base(clone),
		"link/deep/mine":    "../../..",
		filepath.Dir(clone): "./" + filepath.Base(clone),
	} {
		mustRun(t, exitOK, "new", "--module", dir, "--source", clone, "a")
		if text, _ := os.ReadFile(filepath.Join(dir, "go.mod")); !strings.Contains(string(text), "replace interleave => "+want+"\n") {
			t.Errorf("the module in %s does not build from %s:\n%.120s", dir, want, text)
		}
	}
}
