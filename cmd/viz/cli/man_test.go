//go:build long

package cli

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestMan checks that each command has a manual page, with its flags, which is the same whenever
// it is written.
func TestMan(t *testing.T) {
	t.Setenv("SOURCE_DATE_EPOCH", "1767225600")
	dir := t.TempDir()
	mustRun(t, exitOK, "man", dir)
	for name, want := range map[string]string{
		"viz.1":              "replays bug reports",
		"viz-check.1":        "--max-depth",
		"viz-store-backup.1": "which can replace",
	} {
		page, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Errorf("reading the page %s: %v", name, err)
			continue
		}
		for _, part := range []string{want, `"Jan 2026"`} {
			if !strings.Contains(string(page), part) {
				t.Errorf("%s: want %q in %.300s", name, part, page)
			}
		}
	}
	_, missing := os.Create(filepath.Join(dir, "none", "viz.1")) // each system words this differently
	wantUsageErrors(t, map[string]string{
		"man":                               "man needs one FOLDER",
		"man " + filepath.Join(dir, "none"): "the manual pages are not all written: " + errors.Unwrap(missing).Error() + ": name a folder",
	})
}
