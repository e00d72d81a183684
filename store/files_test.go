package store_test

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"interleave/store"
)

// TestKeepsFiles: files are there after a restart, once, until somebody removes them.
func TestKeepsFiles(t *testing.T) { testKeepsFiles(t, inFolder(t)) }

func testKeepsFiles(t *testing.T, open func() *store.Store) {
	s := open()
	files := []store.File{{Name: "MC.out", Content: []byte("State 1")}, {Name: "Spec.tla", Content: nil}}
	const id = "0123456789abcdef"
	for range 2 {
		if err := s.SaveFiles(id, files); err != nil {
			t.Fatal(err)
		}
	}
	shut(t, s)
	s = open()
	got, err := s.Files(id)
	if err != nil || len(got) != 2 || got[0].Name != "MC.out" || string(got[0].Content) != "State 1" {
		t.Fatalf("the files are %v, %v", got, err)
	}
	all, err := s.KeptFiles()
	slices.Sort(all[0].Names)
	if err != nil || len(all) != 1 || all[0].ID != id || !slices.Equal(all[0].Names, []string{"MC.out", "Spec.tla"}) || all[0].Saved.IsZero() {
		t.Fatalf("the list is %v, %v", all, err)
	}
	if err := s.RemoveFiles(id); err != nil {
		t.Fatal(err)
	}
	for _, err := range []error{s.RemoveFiles(id), func() error { _, err := s.Files(id); return err }()} {
		if !errors.Is(err, store.ErrNotFound) {
			t.Errorf("of removed files it says %v", err)
		}
	}
	if _, err := s.Files("../x"); !errors.Is(err, store.ErrMalformed) {
		t.Errorf("of a name that is no hash it says %v", err)
	}
}

// TestBackupHasFiles: the check counts a damaged file, and the backup has all of them.
func TestBackupHasFiles(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	noise := make([]byte, 1000)
	for i := range noise {
		noise[i] = byte(rand.IntN(256))
	}
	for _, id := range []string{"aaaaaaaa", "bbbbbbbb"} {
		if err := s.SaveFiles(id, []store.File{{Name: id, Content: noise}}); err != nil {
			t.Fatal(err)
		}
	}
	path := filepath.Join(dir, "files", "aaaaaaaa.zip")
	packed, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	backup := filepath.Join(t.TempDir(), "backup")
	if r, err := store.Backup(dir, backup); err != nil || r.Files != 2 {
		t.Fatalf("the backup has %d files, %v", r.Files, err)
	}
	if copied, err := os.ReadFile(filepath.Join(backup+".files", "aaaaaaaa.zip")); err != nil || !bytes.Equal(copied, packed) {
		t.Errorf("the copied file differs, %v", err)
	}
	packed[len(packed)/2]++
	if err := os.WriteFile(path, packed, 0o600); err != nil {
		t.Fatal(err)
	}
	if r, err := store.Check(dir); err != nil || r.Files != 1 || r.DamagedFiles != 1 {
		t.Errorf("the check finds %d whole and %d damaged files, %v", r.Files, r.DamagedFiles, err)
	}
}

// TestFullOfFiles: what is kept stays, and a new file is refused.
func TestFullOfFiles(t *testing.T) { testFullOfFiles(t, inFolder(t)) }

func testFullOfFiles(t *testing.T, open func() *store.Store) {
	s := open()
	if err := s.SaveWithin("aaaaaaaa", make([]byte, 600), 1500); err != nil {
		t.Fatal(err)
	}
	if err := s.SaveWithin("bbbbbbbb", make([]byte, 1000), 1500); !errors.Is(err, store.ErrFilesFull) {
		t.Errorf("a file too many: %v", err)
	}
	if all, err := s.KeptFiles(); err != nil || len(all) != 1 || all[0].ID != "aaaaaaaa" {
		t.Errorf("it keeps %v, %v", all, err)
	}
}
