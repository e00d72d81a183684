package enginetest

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
)

const shortWalk = `# A deleted key comes back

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
	draft.Stories = fstest.MapFS{"walk.txt": {Data: []byte(shortWalk)}}
	s := kit.Ready(draft)
	Lint(t, s)
	Walkthrough(t, s)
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
