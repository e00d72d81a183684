package compat

import (
	"encoding/json"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios"
	"interleave/store"
	"interleave/web"
)

// eachRelease runs a subtest for the folder of each release.
func eachRelease(t *testing.T, test func(t *testing.T, dir string)) {
	releases, err := os.ReadDir("testdata")
	must(t, err)
	for _, r := range releases {
		if r.IsDir() {
			t.Run(r.Name(), func(t *testing.T) { test(t, filepath.Join("testdata", r.Name())) })
		}
	}
}

// copyData returns a temporary copy of a release's data folder.
func copyData(t *testing.T, dir string) string {
	t.Helper()
	data := t.TempDir()
	must(t, os.CopyFS(data, os.DirFS(filepath.Join(dir, "data"))))
	return data
}

// openStore opens a data folder until the test ends.
func openStore(t *testing.T, data string) *store.Store {
	t.Helper()
	db, err := store.Open(data, discardLogger)
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	return db
}

// readRecords reads a file with one JSON object a line.
func readRecords[T any](t *testing.T, dir, name string) []T {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	var all []T
	for line := range strings.Lines(string(text)) {
		var one T
		if err := json.Unmarshal([]byte(line), &one); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		all = append(all, one)
	}
	if len(all) == 0 {
		t.Fatalf("%s has no records", name)
	}
	return all
}

var testScenarios = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

var discardLogger = slog.New(slog.NewTextHandler(io.Discard, nil))

// newSite returns a site that is shut down when the test ends. db may be nil.
func newSite(t *testing.T, db *store.Store) *web.Site {
	t.Helper()
	site := web.New(web.Config{Scenarios: testScenarios(), Log: discardLogger, Store: db, TrustVerdicts: true})
	t.Cleanup(func() {
		if err := site.Shutdown(t.Context()); err != nil && t.Context().Err() == nil {
			t.Error(err)
		}
	})
	return site
}
