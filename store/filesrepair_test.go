package store_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/store"
)

const someID = "0123456789abcdef0123"

var someFiles = []store.File{{Name: "MC.out", Content: []byte("State 1")}}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// wantSaved saves files and fails unless the store then returns them.
func wantSaved(t *testing.T, s *store.Store, id string, files []store.File) {
	t.Helper()
	must(t, s.SaveFiles(t.Context(), id, files))
	got, err := s.Files(t.Context(), id)
	if diff := cmp.Diff(files, got); err != nil || diff != "" {
		t.Errorf("the stored files differ, %v:\n%s", err, diff)
	}
}

func TestSavingReplacesDamageAndNames(t *testing.T) { testSavingReplacesDamageAndNames(t, inFolder(t)) }

func testSavingReplacesDamageAndNames(t *testing.T, open func() *store.Store) {
	s := open()
	must(t, s.SaveWithin(someID, []byte("PK, and no more"), store.MaxFiles))
	if _, err := s.Files(t.Context(), someID); err == nil {
		t.Fatal("a damaged archive opens")
	}
	wantSaved(t, s, someID, someFiles)
	wantSaved(t, s, someID, []store.File{{Name: "renamed.out", Content: someFiles[0].Content}})
}

func TestMissingFiles(t *testing.T) { testMissingFiles(t, inFolder(t)) }

func testMissingFiles(t *testing.T, open func() *store.Store) {
	s := open()
	expect := func(when string, has bool, want ...string) {
		t.Helper()
		if got, err := s.MissingFiles(); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: %v are missing, %v; want %v", when, got, err, want)
		}
		if got, err := s.HasFiles(t.Context(), someID); err != nil || got != has {
			t.Errorf("%s: HasFiles returns %v, %v; want %v", when, got, err, has)
		}
	}
	put(t, s, store.Link{Address: "/s/hdds-17458"})
	put(t, s, store.Link{Address: "/s/file-" + someID + "?k=3"})
	expect("without the file", false, someID)
	must(t, s.RemoveFiles(someID))
	expect("after giving it up", false)
	wantSaved(t, s, someID, someFiles)
	expect("with the file", true)
	must(t, s.RemoveFiles(someID))
	expect("after removing it", false)
}

func TestBackupLeavesOutDamagedFiles(t *testing.T) {
	dir := t.TempDir()
	restored := t.TempDir()
	s := open(t, dir)
	for _, id := range []string{"aaaaaaaa", "bbbbbbbb", "cccccccc"} {
		wantSaved(t, s, id, someFiles)
		put(t, s, store.Link{Address: "/s/file-" + id})
	}
	must(t, os.Truncate(filepath.Join(dir, "files", "bbbbbbbb.zip"), 100))
	must(t, store.RemoveFiles(dir, "cccccccc"))
	backup := filepath.Join(restored, store.FileName)
	if r, err := store.Backup(dir, backup); err != nil || r.Files != 1 || r.DamagedFiles != 1 {
		t.Fatalf("Backup reports %+v, %v; want 1 whole and 1 damaged file", r, err)
	}
	must(t, os.Rename(backup+".files", filepath.Join(restored, "files")))
	if missing, err := store.MissingFiles(restored); err != nil || !slices.Equal(missing, []string{"bbbbbbbb"}) {
		t.Errorf("the restored store lacks %v, %v", missing, err)
	}
}

func TestOpenRemovesUnfinishedFiles(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	wantSaved(t, s, someID, someFiles)
	shut(t, s)
	unfinished := filepath.Join(dir, "files", "aaaaaaaa.zip.new")
	must(t, os.WriteFile(unfinished, []byte("PK"), 0o600))
	if _, err := open(t, dir).Files(t.Context(), someID); err != nil {
		t.Error(err)
	}
	if _, err := os.Stat(unfinished); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the unfinished file is still there: %v", err)
	}
}
