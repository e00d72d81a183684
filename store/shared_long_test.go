//go:build long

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

func connect(t testing.TB, url string) *store.Store {
	t.Helper()
	s, err := store.Connect(url, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	return s
}

// Two servers on one NATS store see each other's links and classrooms, and a classroom's messages reach its
// listeners.
func TestServersShare(t *testing.T) {
	url := storetest.Start(t).URL
	here := connect(t, url)
	there := connect(t, url)
	wantLink(t, there, put(t, here, store.Link{Address: "/s/1"}), store.Link{Address: "/s/1"}, nil)

	changed := make(chan store.Classroom, 10)
	told := make(chan string, 10)
	r, err := here.PutClassroom("abcdefgh", store.Classroom{Revision: 1, Address: "/s/1", Ends: time.Now().Add(time.Hour).Truncate(time.Second)})
	if err != nil {
		t.Fatal(err)
	}
	defer there.WatchClassroom("abcdefgh", func(r store.Classroom) { changed <- r })()
	defer there.SubscribeClassroom("abcdefgh", func(text []byte) { told <- string(text) })()
	if diff := cmp.Diff(r.Address, (<-changed).Address); diff != "" {
		t.Errorf("address of the existing classroom mismatch (-want +got):\n%s", diff)
	}
	r.Revision = 2
	r.Address = "/s/2"
	if r, err = here.PutClassroom("abcdefgh", r); err != nil {
		t.Fatal(err)
	}
	if got := <-changed; got != r {
		t.Errorf("the other server has %+v, want %+v", got, r)
	}
	// A server hears itself, too: it must not take that for others.
	if err := there.PublishClassroom("abcdefgh", []byte("three are here")); err != nil {
		t.Fatal(err)
	}
	if got := <-told; got != "three are here" {
		t.Errorf("the listener hears %q, want %q", got, "three are here")
	}
}

// While its NATS server is down, the store fails with ErrAway. It works again when the server is back.
func TestAway(t *testing.T) {
	server := storetest.Start(t)
	s := connect(t, server.URL)
	s.AnswerWithin(200 * time.Millisecond)
	code := put(t, s, store.Link{Address: "/s/1"})
	server.Stop()
	if _, err := s.PutLink(t.Context(), store.Link{Address: "/s/2"}); !errors.Is(err, store.ErrAway) {
		t.Errorf("a link is stored without a server: %v", err)
	}
	if _, err := s.Classroom("abcdefgh"); !errors.Is(err, store.ErrAway) {
		t.Errorf("a classroom is read without a server: %v", err)
	}
	server.Again()
	for {
		l, err := s.Link(code)
		if err == nil {
			if l.Address != "/s/1" {
				t.Errorf("when the server is back, Link returns %+v, want the address /s/1", l)
			}
			return
		}
		if !errors.Is(err, store.ErrAway) {
			t.Fatalf("it comes back with %v", err)
		}
		time.Sleep(time.Millisecond)
	}
}

// TestSameWithNATS checks that a store in NATS behaves like one in a folder.
func TestSameWithNATS(t *testing.T) {
	for name, test := range map[string]func(*testing.T, func() *store.Store){
		"FullOfFiles":                  testFullOfFiles,
		"KeepsFiles":                   testKeepsFiles,
		"KeepsLinks":                   testKeepsLinks,
		"KeepsRooms":                   testKeepsClassrooms,
		"MissingFiles":                 testMissingFiles,
		"SavingReplacesDamageAndNames": testSavingReplacesDamageAndNames,
		"Turns":                        testTurns,
	} {
		t.Run(name, func(t *testing.T) {
			server := storetest.Start(t)
			test(t, func() *store.Store { return connect(t, server.URL) })
		})
	}
}
