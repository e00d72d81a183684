package store_test

import (
	"bytes"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/store"
)

// A store whose file is empty, missing, cut short or zeroed by a power loss is not mistaken for a
// new store. Check reports the loss and Backup refuses. Open logs it, sets aside what is left and
// starts an empty store.
func TestTotalLoss(t *testing.T) {
	for name, c := range map[string]struct {
		spoil  func(file string) error
		copied int // bytes set aside; -1: there is nothing to copy
	}{
		"empty":   {func(file string) error { return os.Truncate(file, 0) }, -1},
		"missing": {os.Remove, -1},
		"NULs":    {func(file string) error { return os.WriteFile(file, make([]byte, 4096), 0o600) }, 4096},
		"cut":     {func(file string) error { return os.Truncate(file, 5) }, 5},
	} {
		dir := memory(t)
		s := open(t, dir)
		code := put(t, s, store.Link{Address: "/s/a"})
		shut(t, s)
		if err := c.spoil(filepath.Join(dir, "interleave.db")); err != nil {
			t.Fatal(err)
		}
		if r, err := store.Check(dir); err != nil || !r.Lost || r.Whole != 0 {
			t.Errorf("%s: Check reports %+v, %v; want Lost and no whole link", name, r, err)
		}
		backup := filepath.Join(dir, "backup")
		if _, err := store.Backup(dir, backup); err == nil || !strings.Contains(err.Error(), "has lost all its links") {
			t.Errorf("%s: Backup returns the error %v, want one with \"has lost all its links\"", name, err)
		}
		if _, err := os.Lstat(backup); err == nil {
			t.Errorf("%s: a backup was written, want none of a lost store", name)
		}
		var log bytes.Buffer
		s, err := store.Open(dir, slog.New(slog.NewTextHandler(&log, nil)))
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(log.String(), "the store has lost all its links") || s.Damaged() != 1 {
			t.Errorf("%s: %d records count as damaged, want 1 and \"the store has lost all its links\" in the log: %s",
				name, s.Damaged(), &log)
		}
		copies, err := filepath.Glob(filepath.Join(dir, "interleave.db.corrupt-*"))
		if err != nil || len(copies) != map[bool]int{true: 0, false: 1}[c.copied < 0] {
			t.Errorf("%s: the copies set aside are %v, %v; want a single copy: %t", name, copies, err, c.copied >= 0)
		}
		for _, file := range copies {
			info, err := os.Stat(file)
			if err != nil {
				t.Fatal(err)
			}
			if int(info.Size()) != c.copied {
				t.Errorf("%s: the copy has %d bytes, want %d", name, info.Size(), c.copied)
			}
		}
		if _, err := s.Link(code); err == nil {
			t.Errorf("%s: Link finds the lost link, want an error", name)
		}
		again := put(t, s, store.Link{Address: "/s/a"})
		shut(t, s)
		if again != code {
			t.Errorf("%s: the link gets the code %s in the new store, want %s as before", name, again, code)
		}
		r, err := store.Check(dir)
		if err != nil {
			t.Errorf("%s: Check of the new store: %v", name, err)
			continue
		}
		if r.Lost {
			t.Errorf("%s: Check reports the new store as lost, want it intact", name)
		}
		if r.Whole != 1 {
			t.Errorf("%s: Check finds %d whole links in the new store, want 1", name, r.Whole)
		}
	}
}

// Without the marker file interleave.mark, no loss is reported. The folder may be new, its first
// start may have been interrupted, or its file may be a copy or older than the marker.
func TestNewStores(t *testing.T) {
	from := memory(t)
	s := open(t, from)
	put(t, s, store.Link{Address: "/s/a"})
	shut(t, s)
	whole := read(t, from)
	for name, data := range map[string][]byte{
		"no file":                    nil,
		"an empty file":              {},
		"a first record that is cut": whole[:20],
		"a file from elsewhere":      whole,
	} {
		dir := memory(t)
		if data != nil {
			if err := os.WriteFile(filepath.Join(dir, "interleave.db"), data, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		var log bytes.Buffer
		s, err := store.Open(dir, slog.New(slog.NewTextHandler(&log, nil)))
		if err != nil {
			t.Fatal(err)
		}
		shut(t, s)
		if strings.Contains(log.String(), "lost") || s.Damaged() != 0 {
			t.Errorf("%s: %d records count as damaged, want 0 and no loss in the log: %s", name, s.Damaged(), &log)
		}
		if r, err := store.Check(dir); err != nil || r.Lost || r.Whole != map[bool]int{true: 1}[len(data) == len(whole)] {
			t.Errorf("%s: Check reports %+v, %v; want no loss, and one whole link only if the file was complete", name, r, err)
		}
		if _, err := os.Lstat(filepath.Join(dir, "interleave.mark")); err != nil {
			t.Errorf("%s: want the marker file after Open: %v", name, err)
		}
	}
}
