package cli

import (
	"io/fs"
	"path/filepath"
	"testing"
)

// dependOnSources makes Go's test cache run a test again when the program's source changes. The cache
// does not see what the go command reads for a test, but it sees the files of each folder that the test lists.
func dependOnSources(t *testing.T) {
	t.Helper()
	for _, folder := range []string{"cmd", "engine", "scenarios", "static", "store", "web"} {
		err := filepath.WalkDir(filepath.Join("../../..", folder), func(_ string, _ fs.DirEntry, err error) error { return err })
		if err != nil {
			t.Fatal(err)
		}
	}
}
