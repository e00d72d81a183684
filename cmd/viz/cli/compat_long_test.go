//go:build long

package cli

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/clitest"
)

// TestLargeReleasedCommands checks that a command line of an earlier release ends as it did, and
// its JSON has the keys that it had.
func TestLargeReleasedCommands(t *testing.T) {
	ran := map[string]commandResult{} // releases share many lines
	clitest.EachRelease(t, func(t *testing.T) {
		for _, line := range clitest.ReadLines(t, "commands.jsonl") {
			var was struct {
				Args, Keys string
				Exit       int
			}
			if err := json.Unmarshal([]byte(line), &was); err != nil {
				t.Fatal(err)
			}
			r, again := ran[was.Args]
			usesFiles := strings.Contains(was.Args, "DATA") || strings.Contains(was.Args, "runs/") || strings.Contains(was.Args, "inputs/")
			if !again || usesFiles {
				r = runViz(strings.Fields(strings.ReplaceAll(was.Args, "DATA", copyReleaseData(t)))...)
				ran[was.Args] = r
			}
			if r.code != was.Exit {
				t.Errorf("viz %s ends with %d, want %d as in the release: %s", was.Args, r.code, was.Exit, r.stderr)
				continue
			}
			keys := map[string]bool{}
			for text := range strings.Lines(r.stdout) {
				var value any
				if was.Keys != "" && json.Unmarshal([]byte(text), &value) == nil {
					addKeys(keys, "", value)
				}
			}
			missing := slices.DeleteFunc(strings.Fields(was.Keys), func(key string) bool { return keys[key] })
			if len(missing) > 0 {
				t.Errorf("the JSON of viz %s has no %v any more", was.Args, missing)
			}
		}
	})
}

// copyReleaseData returns a new folder with the store of the release.
func copyReleaseData(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("data")); err != nil {
		t.Fatal(err)
	}
	return dir
}

// addKeys adds the keys of a JSON value, each with the keys above it: "steps[].log[].text".
func addKeys(keys map[string]bool, above string, value any) {
	switch v := value.(type) {
	case map[string]any:
		for key, below := range v {
			keys[above+key] = true
			addKeys(keys, above+key+".", below)
		}
	case []any:
		for _, one := range v {
			addKeys(keys, strings.TrimSuffix(above, ".")+"[].", one)
		}
	}
}
