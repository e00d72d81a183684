package store_test

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"interleave/store"
)

// TestReplaced: a file that was removed, or that a backup took the place of, is noticed before
// anything is stored. What was stored before can be read, and the old file in its place is
// taken again.
func TestReplaced(t *testing.T) {
	for name, replace := range map[string]func(file, backup string) error{
		"removed": func(file, _ string) error { return os.Rename(file, file+".old") },
		"renamed": func(file, backup string) error {
			return errors.Join(os.Rename(file, file+".old"), os.Rename(backup, file))
		},
		"copied over": func(file, backup string) error {
			text, err := os.ReadFile(backup)
			return errors.Join(err, os.WriteFile(file, text, 0o600))
		},
	} {
		if runtime.GOOS == "windows" && name != "copied over" {
			continue // Windows lets nobody rename the open file
		}
		dir := memory(t)
		s := open(t, dir)
		code := put(t, s, store.Link{Address: "/s/a"})
		file := filepath.Join(dir, store.FileName)
		backup := filepath.Join(dir, "backup")
		if _, err := store.Backup(dir, backup); err != nil {
			t.Fatal(err)
		}
		put(t, s, store.Link{Address: "/s/b"})
		if err := s.Trouble(); err != nil {
			t.Fatalf("%s: before it there is trouble: %v", name, err)
		}
		if err := replace(file, backup); err != nil {
			t.Fatal(err)
		}
		if _, err := s.PutLink(t.Context(), store.Link{Address: "/s/c"}); !errors.Is(err, store.ErrReplaced) {
			t.Errorf("%s: a link is answered with %v", name, err)
		}
		if err := s.Trouble(); !errors.Is(err, store.ErrReplaced) {
			t.Errorf("%s: the trouble is %v", name, err)
		}
		if _, err := s.Link(code); err != nil {
			t.Errorf("%s: an earlier link is %v", name, err)
		}
		if name == "copied over" {
			continue
		}
		if err := os.Rename(file+".old", file); err != nil {
			t.Fatal(err)
		}
		put(t, s, store.Link{Address: "/s/c"})
		if err := s.Trouble(); err != nil {
			t.Errorf("%s: with its file back there is %v", name, err)
		}
	}
}

// TestProbe: a folder in which nothing can be written is noticed before somebody stores.
func TestProbe(t *testing.T) {
	dir := memory(t)
	s := open(t, dir)
	if err := os.Mkdir(filepath.Join(dir, "interleave.probe"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := s.Trouble(); err == nil || !strings.Contains(err.Error(), "interleave.probe") {
		t.Errorf("the trouble is %v", err)
	}
}

// TestUnfinishedWithZeros: a power loss may leave the beginning of a record, and zeros in the
// place of its end. That is an unfinished link, and none is damaged.
func TestUnfinishedWithZeros(t *testing.T) {
	dir := memory(t)
	s := open(t, dir)
	put(t, s, store.Link{Address: "/s/a"})
	whole := len(read(t, dir))
	put(t, s, store.Link{Address: "/s/b"})
	shut(t, s)
	data := read(t, dir)
	for _, kept := range []int{1, 20, 60} {
		left := append(data[:whole+kept:whole+kept], make([]byte, len(data)-whole-kept+4096)...)
		if err := os.WriteFile(filepath.Join(dir, store.FileName), left, 0o600); err != nil {
			t.Fatal(err)
		}
		if r, err := store.Check(dir); err != nil || r.Whole != 1 || r.Damaged != 0 || r.Unfinished == 0 {
			t.Errorf("with %d bytes of the second link there are %+v, %v", kept, r, err)
		}
	}
}
