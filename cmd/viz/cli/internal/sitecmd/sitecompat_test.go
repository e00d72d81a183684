package sitecmd

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/clitest"
)

// TestReleasedSites checks that publishing again keeps each trace of a release's site under its ID.
func TestReleasedSites(t *testing.T) {
	clitest.EachRelease(t, func(t *testing.T) {
		if !slices.Contains(clitest.ReadLines(t, "flags.txt"), "viz site") {
			return
		}
		dir := t.TempDir()
		if err := os.CopyFS(dir, os.DirFS("site")); err != nil {
			t.Fatal(err)
		}
		r, err := publishTraces(t, dir, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range clitest.ReadLines(t, "site.jsonl") {
			var was struct{ ID string }
			if err := json.Unmarshal([]byte(line), &was); err != nil || !slices.Contains(r.Kept, "/s/"+was.ID) || publishedFile(t, dir, was.ID) != publishedTracePath(was.ID) {
				t.Errorf("the site has lost %s: %v", line, err)
			}
		}
	})
}

// publishedFile returns the file from which the worker of a site opens an ID, or "".
func publishedFile(t *testing.T, dir, id string) string {
	t.Helper()
	var settings workerSettings
	for _, line := range clitest.ReadLines(t, filepath.Join(dir, workerName)) {
		if text, ok := strings.CutPrefix(line, "self.site = "); ok {
			if err := json.Unmarshal([]byte(strings.TrimSuffix(text, ";")), &settings); err != nil {
				t.Fatal(err)
			}
		}
	}
	return settings.Traces[id].Path
}

func TestPublishingAgainRestoresOldLinks(t *testing.T) {
	const log, idIn05 = traceFolder + "misread/joined.ndjson", "file-804caeb02beff498b4e5"
	dir := t.TempDir()
	r, err := publishTraces(t, dir, []string{log})
	id := strings.TrimPrefix(r.Traces[log], "/s/")
	if _, noPage := os.Stat(filepath.Join(dir, "s", idIn05, "index.html")); err != nil || noPage != nil || publishedFile(t, dir, idIn05) != publishedTracePath(id) {
		t.Fatalf("a new site with the log lacks its link of release 0.5: %v, %v", err, noPage)
	}
	if r, err = publishTraces(t, dir, nil, id); err != nil || !slices.Contains(r.Ended, "/s/"+idIn05) || publishedFile(t, dir, idIn05) != "" {
		t.Errorf("the old link outlasts the log: %+v, %v", r, err)
	}
}
