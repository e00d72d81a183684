package store_test

import (
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"interleave/store"
	"interleave/store/storetest"
)

// inFolder returns a function that opens the same folder each time, as a server that starts does.
// TestSameWithNATS repeats the tests that take such a function.
func inFolder(t *testing.T) func() *store.Store {
	dir := t.TempDir()
	return func() *store.Store { return open(t, dir) }
}

// A link keeps its code when its expiry changes, and survives a restart. Once it has expired,
// reading it fails with ErrExpired.
func TestKeepsLinks(t *testing.T) { testKeepsLinks(t, inFolder(t)) }

func testKeepsLinks(t *testing.T, open func() *store.Store) {
	s := open()
	now := time.Now().Truncate(time.Second)
	l := store.Link{Address: "/s/hdds-17458?e=a1", Title: "One", Note: "two\nlines"}
	code := put(t, s, l)
	wantLink(t, s, code, l, nil)
	wantLink(t, s, "0000000", store.Link{}, store.ErrNotFound)
	wantLink(t, s, "no code", store.Link{}, store.ErrMalformed)
	l.Expires = now.Add(time.Hour)
	if again := put(t, s, l); again != code {
		t.Errorf("with an expiry it has the code %s, not %s", again, code)
	}
	other := put(t, s, store.Link{Address: l.Address})
	if other == code {
		t.Errorf("two different links have the code %s, want two codes", code)
	}
	shut(t, s)
	s = open()
	wantLink(t, s, code, l, nil)
	s.SetNow(func() time.Time { return l.Expires })
	wantLink(t, s, code, store.Link{}, store.ErrExpired)
	wantLink(t, s, other, store.Link{Address: l.Address}, nil)
}

// Only a caller who has the latest version of a classroom can change it. A classroom survives a restart, and
// after its end the store remembers only that it existed.
func TestKeepsClassrooms(t *testing.T) { testKeepsClassrooms(t, inFolder(t)) }

func testKeepsClassrooms(t *testing.T, open func() *store.Store) {
	const code = "abcdefgh"
	s := open()
	now := time.Now().Truncate(time.Second)
	putClassroom := func(r store.Classroom, want error) store.Classroom {
		t.Helper()
		r, err := s.PutClassroom(code, r)
		if !errors.Is(err, want) {
			t.Errorf("a classroom of revision %d is stored with %v, want %v", r.Revision, err, want)
		}
		return r
	}
	first := putClassroom(store.Classroom{Revision: 1, Address: "/s/1", Ends: now.Add(time.Hour)}, nil)
	putClassroom(store.Classroom{Revision: 1, Address: "/s/other"}, store.ErrChanged)
	second := first
	second.Revision = 2
	second.Address = "/s/2"
	second = putClassroom(second, nil)
	putClassroom(first, store.ErrChanged)
	shut(t, s)
	s = open()
	got, err := s.Classroom(code)
	if err != nil || got != second {
		t.Errorf("after a restart the classroom is %+v, %v; want %+v", got, err, second)
	}
	got.Revision = 3
	putClassroom(got, nil)
	putClassroom(second, store.ErrChanged)
	for _, c := range []struct {
		at   time.Time
		want error
	}{
		{at: now.Add(time.Hour), want: store.ErrClassroomEnded},
		{at: now.Add(30 * 24 * time.Hour), want: store.ErrClassroomEnded},
		{at: now.Add(30*24*time.Hour + time.Hour), want: store.ErrNoClassroom},
	} {
		s.SetNow(func() time.Time { return c.at })
		if err := s.ForgetClassrooms(); err != nil {
			t.Error(err)
		}
		if got, err := s.Classroom(code); !errors.Is(err, c.want) {
			t.Errorf("%v later the classroom is %+v, %v; want %v", c.at.Sub(now), got, err, c.want)
		}
	}
	if s.Shared() { // a file forgets when it is rewritten
		if left := s.Keys("r/"); len(left) > 0 {
			t.Errorf("%v is left of the classroom, want no key", left)
		}
	}
}

// Connect explains what is wrong with an unusable address, and does not reveal its password.
func TestConnectFails(t *testing.T) {
	at := storetest.Refusing(t)
	for _, c := range []struct{ address, want string }{
		{"nats://me:secret@" + at, "no NATS server answers at nats://me:xxxxx@" + at + ": start it, or give another address"},
		{"me:secret@" + at, "the address of the store cannot be parsed: it must be like nats://127.0.0.1:4222"},
		{"nats://" + at + ",http://" + at, "the address of the store cannot be parsed: it must be like nats://127.0.0.1:4222"},
		{"nats://" + at + "?replicas=9", "replicas=9: take a number from 1 to 5"},
		{"nats://" + at + "?size=9", `the address of the store has no option "size": there are bucket and replicas`},
	} {
		_, err := store.Connect(c.address, slog.New(slog.DiscardHandler))
		if err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("Connect(%s) returns the error %v, want one that starts with %q", c.address, err, c.want)
		}
	}
}
