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

// releases are the commits whose programs wrote the files of testdata. Each folder has the
// name of its commit. Where a wrong result was corrected since, the file has the right one
// and a field "why".
var releases = []string{"94e760c", "15eedb1"}

// eachRelease runs a test for the folder of each release.
func eachRelease(t *testing.T, test func(t *testing.T, dir string)) {
	for _, r := range releases {
		t.Run(r, func(t *testing.T) { test(t, filepath.Join("testdata", r)) })
	}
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
