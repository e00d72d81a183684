package store_test

import (
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"interleave/store"
	"interleave/store/storetest"
)

// eachStore runs a test on every kind of store. open gives the one store of the test, each
// time as a server that starts has it.
func eachStore(t *testing.T, f func(t *testing.T, open func() *store.Store)) {
	t.Run("file", func(t *testing.T) {
		dir := t.TempDir()
		f(t, func() *store.Store { return open(t, dir) })
	})
	t.Run("nats", func(t *testing.T) {
		server := storetest.Start(t)
		f(t, func() *store.Store { return connect(t, server.URL) })
	})
}

func connect(t testing.TB, url string) *store.Store {
	t.Helper()
	s, err := store.Connect(url, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	return s
}

// TestKeepsLinks: a link keeps its code, takes a new expiry, is there after a restart and
// says when it has expired.
func TestKeepsLinks(t *testing.T) {
	eachStore(t, func(t *testing.T, open func() *store.Store) {
		s, now := open(), time.Now().Truncate(time.Second)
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
			t.Errorf("two links have the code %s", code)
		}
		shut(t, s)
		s = open()
		wantLink(t, s, code, l, nil)
		s.SetNow(func() time.Time { return l.Expires })
		wantLink(t, s, code, store.Link{}, store.ErrExpired)
		wantLink(t, s, other, store.Link{Address: l.Address}, nil)
	})
}

// TestKeepsRooms: a room changes for who has seen it as it is, is there after a restart,
// and leaves only that there was one.
func TestKeepsRooms(t *testing.T) {
	eachStore(t, func(t *testing.T, open func() *store.Store) {
		const code = "abcdefgh"
		s, now := open(), time.Now().Truncate(time.Second)
		putRoom := func(r store.Room, want error) store.Room {
			t.Helper()
			r, err := s.PutRoom(code, r)
			if !errors.Is(err, want) {
				t.Errorf("a room of revision %d is stored with %v, want %v", r.Revision, err, want)
			}
			return r
		}
		first := putRoom(store.Room{Revision: 1, Address: "/s/1", Ends: now.Add(time.Hour)}, nil)
		putRoom(store.Room{Revision: 1, Address: "/s/other"}, store.ErrChanged)
		second := first
		second.Revision, second.Address = 2, "/s/2"
		second = putRoom(second, nil)
		putRoom(first, store.ErrChanged)
		shut(t, s)
		s = open()
		got, err := s.Room(code)
		if err != nil || got != second {
			t.Errorf("after a restart the room is %+v, %v; want %+v", got, err, second)
		}
		got.Revision = 3
		putRoom(got, nil)
		putRoom(second, store.ErrChanged)
		for _, c := range []struct {
			at   time.Time
			want error
		}{{now.Add(time.Hour), store.ErrRoomEnded}, {now.Add(30 * 24 * time.Hour), store.ErrRoomEnded}, {now.Add(30*24*time.Hour + time.Hour), store.ErrNoRoom}} {
			s.SetNow(func() time.Time { return c.at })
			if err := s.ForgetRooms(); err != nil {
				t.Error(err)
			}
			if got, err := s.Room(code); !errors.Is(err, c.want) {
				t.Errorf("%v later the room is %+v, %v; want %v", c.at.Sub(now), got, err, c.want)
			}
		}
		if s.Shared() { // a file forgets when it is rewritten
			if left := s.Keys("r/"); len(left) > 0 {
				t.Errorf("%v is left of the room", left)
			}
		}
	})
}

// TestServersShare: what one server stores or says of a room, another one has.
func TestServersShare(t *testing.T) {
	url := storetest.Start(t).URL
	here, there := connect(t, url), connect(t, url)
	wantLink(t, there, put(t, here, store.Link{Address: "/s/1"}), store.Link{Address: "/s/1"}, nil)

	changed, told := make(chan store.Room, 10), make(chan string, 10)
	r, err := here.PutRoom("abcdefgh", store.Room{Revision: 1, Address: "/s/1", Ends: time.Now().Add(time.Hour).Truncate(time.Second)})
	if err != nil {
		t.Fatal(err)
	}
	defer there.WatchRoom("abcdefgh", func(r store.Room) { changed <- r })()
	defer there.HearRoom("abcdefgh", func(text []byte) { told <- string(text) })()
	if diff := cmp.Diff(r.Address, (<-changed).Address); diff != "" {
		t.Errorf("the room that there is: %s", diff)
	}
	r.Revision, r.Address = 2, "/s/2"
	if r, err = here.PutRoom("abcdefgh", r); err != nil {
		t.Fatal(err)
	}
	if got := <-changed; got != r {
		t.Errorf("the other server has %+v, want %+v", got, r)
	}
	// A server hears itself, too: it must not take that for others.
	if err := there.TellRoom("abcdefgh", []byte("three are here")); err != nil {
		t.Fatal(err)
	}
	if got := <-told; got != "three are here" {
		t.Errorf("told: %q", got)
	}
}

// TestAway: without its server a store says so, soon, and goes on when it is back.
func TestAway(t *testing.T) {
	server := storetest.Start(t)
	s := connect(t, server.URL)
	s.AnswerWithin(200 * time.Millisecond)
	code := put(t, s, store.Link{Address: "/s/1"})
	server.Stop()
	if _, err := s.PutLink(t.Context(), store.Link{Address: "/s/2"}); !errors.Is(err, store.ErrAway) {
		t.Errorf("a link is stored without a server: %v", err)
	}
	if _, err := s.Room("abcdefgh"); !errors.Is(err, store.ErrAway) {
		t.Errorf("a room is read without a server: %v", err)
	}
	server.Again()
	for {
		l, err := s.Link(code)
		if err == nil {
			if l.Address != "/s/1" {
				t.Errorf("it comes back with %+v", l)
			}
			return
		}
		if !errors.Is(err, store.ErrAway) {
			t.Fatalf("it comes back with %v", err)
		}
		time.Sleep(time.Millisecond)
	}
}

// TestConnectFails: an address that is of no use is said in a sentence, without passwords.
func TestConnectFails(t *testing.T) {
	at := storetest.Refusing(t)
	for _, c := range []struct{ address, want string }{
		{"nats://me:secret@" + at, "no NATS server answers at nats://me:xxxxx@" + at + ": start it, or give another address"},
		{"me:secret@" + at, "the address of the store cannot be parsed: it must be like nats://127.0.0.1:4222"},
		{"nats://" + at + ",http://" + at, "the address of the store cannot be parsed: it must be like nats://127.0.0.1:4222"},
		{"nats://" + at + "?replicas=9", "replicas=9: take a number from 1 to 5"},
		{"nats://" + at + "?size=9", `the address of the store has no option "size": there are bucket and replicas`},
	} {
		if _, err := store.Connect(c.address, slog.New(slog.DiscardHandler)); err == nil || len(err.Error()) < len(c.want) || err.Error()[:len(c.want)] != c.want {
			t.Errorf("%s: %v, want %s", c.address, err, c.want)
		}
	}
}
