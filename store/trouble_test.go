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

// If its file is removed or replaced by a backup, the store refuses to write. Earlier links stay
// readable, and writing works again once the original file is back.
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
			t.Fatalf("%s: before the file is replaced, Trouble returns %v, want nil", name, err)
		}
		if err := replace(file, backup); err != nil {
			t.Fatal(err)
		}
		if _, err := s.PutLink(t.Context(), store.Link{Address: "/s/c"}); !errors.Is(err, store.ErrReplaced) {
			t.Errorf("%s: PutLink returns the error %v, want %v", name, err, store.ErrReplaced)
		}
		if err := s.Trouble(); !errors.Is(err, store.ErrReplaced) {
			t.Errorf("%s: Trouble returns %v, want %v", name, err, store.ErrReplaced)
		}
		if _, err := s.Link(code); err != nil {
			t.Errorf("%s: reading an earlier link fails with %v, want the link", name, err)
		}
		if name == "copied over" {
			continue
		}
		if err := os.Rename(file+".old", file); err != nil {
			t.Fatal(err)
		}
		put(t, s, store.Link{Address: "/s/c"})
		if err := s.Trouble(); err != nil {
			t.Errorf("%s: with the file back, Trouble returns %v, want nil", name, err)
		}
	}
}

// Trouble reports a folder that cannot be written to, before anyone tries to store a link.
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

// A power loss may leave the beginning of a record, with zeros in place of its end. Check counts
// that as an unfinished write, not as damage.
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
		r, err := store.Check(dir)
		if err != nil {
			t.Errorf("Check with %d bytes of the second link: %v", kept, err)
			continue
		}
		if r.Whole != 1 || r.Damaged != 0 {
			t.Errorf("with %d bytes of the second link, Check finds %d whole and %d damaged records, want 1 and 0", kept, r.Whole, r.Damaged)
		}
		if r.Unfinished == 0 {
			t.Errorf("with %d bytes of the second link, Check finds no unfinished bytes, want some", kept)
		}
	}
}
