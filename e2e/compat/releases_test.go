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
	db, err := store.Open(data, silent)
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	return db
}

// records reads a file with one JSON object a line.
func records[T any](t *testing.T, dir, name string) []T {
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

var models = sync.OnceValue(scenarios.All)

var silent = slog.New(slog.NewTextHandler(io.Discard, nil))

// server returns the site with a store, or without one.
func server(t *testing.T, kept *store.Store) *web.Site {
	t.Helper()
	site := web.New(web.Config{Scenarios: models(), Log: silent, Store: kept})
	t.Cleanup(func() {
		if err := site.Shutdown(t.Context()); err != nil && t.Context().Err() == nil {
			t.Error(err)
		}
	})
	return site
}
