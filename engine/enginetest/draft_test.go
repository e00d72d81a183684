package enginetest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
)

const shortWalkthrough = `# A deleted key comes back

## The write arrives
{{chapter write}}

A write reaches the first node.

> run w1
1 w1 n1 gets the write
`

// A draft passes, although it lacks parts of a finished report.
func TestUnfinishedDraftPasses(t *testing.T) {
	draft := clustertest.Tombstone()
	draft.Standing = engine.Standing{Fixed: true, Release: "1.0"}
	draft.Presets[0].Events = ""
	draft.Stories = fstest.MapFS{"walk.txt": {Data: []byte(shortWalkthrough)}}
	s := kit.Ready(draft)
	Lint(t, s)
	Walkthrough(t, s)
}

// A draft of one file has no folder of stories.
func TestDraftWithoutStoriesPasses(t *testing.T) {
	draft := clustertest.Tombstone()
	draft.Stories = nil
	Stories(t, kit.Ready(draft), "stories")
}

// Stories that are on the disk but not embedded would never be played, so even a draft fails.
func TestDraftWithUnembeddedStoriesFails(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "stories"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "stories", "walk.txt"), []byte(shortWalkthrough), 0o644); err != nil {
		t.Fatal(err)
	}
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), program, "-test.run=^TestDraftWithoutStoriesPasses$")
	cmd.Dir = dir
	output, err := cmd.CombinedOutput()
	if err == nil {
		t.Error("the draft's test passes, want it to fail")
	}
	if !strings.Contains(string(output), "//go:embed") {
		t.Errorf("the draft's test prints\n%s\nwant it to name //go:embed", output)
	}
}

// One run of a draft's tests lists all that would fail without Draft.
func TestDraftListsWhatItLacks(t *testing.T) {
	output, err := exec.CommandContext(t.Context(), os.Args[0], "-test.v", "-test.run=^TestUnfinishedDraftPasses$").CombinedOutput()
	if err != nil {
		t.Fatalf("testing the draft: %v\n%s", err, output)
	}
	listed := strings.Join(regexp.MustCompile(`to finish the draft: .*`).FindAllString(string(output), -1), "\n")
	for _, lack := range []string{"Area", "Events", "Commit", "1 chapter", "0 questions"} {
		if !strings.Contains(listed, lack) {
			t.Errorf("the list does not name %q:\n%s", lack, listed)
		}
	}
}
