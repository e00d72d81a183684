package store_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"interleave/store"
)

// A classroom survives a restart. Once it has ended, the store reports that for 30 days. After a
// compaction, the file contains neither the classroom's code nor the address that it showed.
func TestClassroom(t *testing.T) {
	dir := t.TempDir()
	now := time.Now()
	clock := func() time.Time { return now }
	again := func(s *store.Store) *store.Store {
		shut(t, s)
		s = open(t, dir)
		s.SetNow(clock)
		return s
	}
	s := again(open(t, dir))
	want := func(wantErr error) {
		t.Helper()
		if r, err := s.Classroom("abcdefgh"); !errors.Is(err, wantErr) || err == nil && r.Revision != 2 {
			t.Errorf("the classroom is %+v, %v; want revision 2, %v", r, err, wantErr)
		}
	}
	want(store.ErrNoClassroom)
	r := store.Classroom{Address: "/s/shown", Ends: now.Add(time.Hour)}
	for range 3 {
		var err error
		if r, err = s.PutClassroom("abcdefgh", r); err != nil {
			t.Fatal(err)
		}
		r.Revision++
	}
	want(nil)
	s = again(s)
	want(nil)
	now = now.Add(time.Hour)
	want(store.ErrClassroomEnded)
	before := s.Live()
	if err := s.ForgetClassrooms(); err != nil {
		t.Fatal(err)
	}
	if now := s.Live(); now >= before {
		t.Errorf("the store holds %d bytes, and %d when the classroom is forgotten, want fewer", before, now)
	}
	want(store.ErrClassroomEnded)
	if _, err := s.PutClassroom("bcdefghj", store.Classroom{Address: "/s/shown", Ends: now}); err != nil { // which nobody forgets
		t.Fatal(err)
	}
	s.CompactFrom(0)
	put(t, s, numbered(1)) // which rewrites the file
	s = again(s)
	want(store.ErrClassroomEnded)
	file, err := os.ReadFile(filepath.Join(dir, store.FileName))
	if err != nil {
		t.Fatal(err)
	}
	for _, secret := range []string{"abcdefgh", "/s/shown"} {
		if bytes.Contains(file, []byte(secret)) {
			t.Errorf("the file still contains %s, want it gone with the classroom", secret)
		}
	}
	now = now.Add(30 * 24 * time.Hour)
	want(store.ErrNoClassroom)
}
