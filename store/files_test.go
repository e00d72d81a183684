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

// Saved files survive a restart until they are removed. Saving them twice keeps one copy.
func TestKeepsFiles(t *testing.T) { testKeepsFiles(t, inFolder(t)) }

func testKeepsFiles(t *testing.T, open func() *store.Store) {
	s := open()
	files := []store.File{{Name: "MC.out", Content: []byte("State 1")}, {Name: "Spec.tla", Content: nil}}
	const id = "0123456789abcdef"
	for range 2 {
		if err := s.SaveFiles(t.Context(), id, files); err != nil {
			t.Fatal(err)
		}
	}
	shut(t, s)
	s = open()
	got, err := s.Files(t.Context(), id)
	if err != nil {
		t.Fatalf("Files after a restart: %v", err)
	}
	if len(got) != 2 {
		t.Fatalf("Files returns %d files, want 2", len(got))
	}
	if got[0].Name != "MC.out" {
		t.Fatalf("the first file is called %q, want %q", got[0].Name, "MC.out")
	}
	if string(got[0].Content) != "State 1" {
		t.Fatalf("the first file contains %q, want %q", got[0].Content, "State 1")
	}
	all, err := s.KeptFiles()
	if err != nil {
		t.Fatalf("KeptFiles: %v", err)
	}
	if len(all) != 1 {
		t.Fatalf("KeptFiles returns %v, want one entry", all)
	}
	kept := all[0]
	if kept.ID != id {
		t.Fatalf("KeptFiles lists the ID %q, want %q", kept.ID, id)
	}
	slices.Sort(kept.Names)
	if want := []string{"MC.out", "Spec.tla"}; !slices.Equal(kept.Names, want) {
		t.Fatalf("KeptFiles lists the names %q, want %q", kept.Names, want)
	}
	if kept.Saved.IsZero() {
		t.Fatal("KeptFiles lists the zero time, want when the files were saved")
	}
	if err := s.RemoveFiles(id); err != nil {
		t.Fatal(err)
	}
	for _, err := range []error{s.RemoveFiles(id), func() error { _, err := s.Files(t.Context(), id); return err }()} {
		if !errors.Is(err, store.ErrNotFound) {
			t.Errorf("removing or reading removed files returns %v, want %v", err, store.ErrNotFound)
		}
	}
	if _, err := s.Files(t.Context(), "../x"); !errors.Is(err, store.ErrMalformed) {
		t.Errorf("Files with an ID that is not a hash returns %v, want %v", err, store.ErrMalformed)
	}
}

// Backup copies the saved files too, and Check counts a damaged file.
func TestBackupHasFiles(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	noise := make([]byte, 1000)
	for i := range noise {
		noise[i] = byte(rand.IntN(256))
	}
	for _, id := range []string{"aaaaaaaa", "bbbbbbbb"} {
		if err := s.SaveFiles(t.Context(), id, []store.File{{Name: id, Content: noise}}); err != nil {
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
		t.Fatalf("the backup has %d files, %v; want 2", r.Files, err)
	}
	if copied, err := os.ReadFile(filepath.Join(backup+".files", "aaaaaaaa.zip")); err != nil || !bytes.Equal(copied, packed) {
		t.Errorf("the copied file differs, %v", err)
	}
	packed[len(packed)/2]++
	if err := os.WriteFile(path, packed, 0o600); err != nil {
		t.Fatal(err)
	}
	if r, err := store.Check(dir); err != nil || r.Files != 1 || r.DamagedFiles != 1 {
		t.Errorf("Check finds %d whole and %d damaged files, %v; want 1 of each", r.Files, r.DamagedFiles, err)
	}
}

// The store refuses a file that would exceed its space for files, and keeps the earlier files.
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
		t.Errorf("KeptFiles returns %v, %v; want only aaaaaaaa", all, err)
	}
}
