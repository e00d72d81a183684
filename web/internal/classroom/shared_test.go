//go:build long

package classroom_test

import (
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"strings"
	"testing"
	"time"

	"interleave/store"
	"interleave/store/storetest"
	"interleave/web/internal/classroom"
	"interleave/web/internal/live"
)

// servers are two that share a store, with a classroom whose presenter is at the first.
type servers struct {
	nats      *storetest.Server
	one, two  class
	presenter *classroom.Seat
}

func inTwoServers(t *testing.T) *servers {
	t.Helper()
	s := &servers{nats: storetest.Start(t)}
	for _, c := range []*class{&s.one, &s.two} {
		kept, err := store.Connect(s.nats.URL, slog.New(slog.DiscardHandler))
		if err != nil {
			t.Fatal(err)
		}
		c.t = t
		c.open(kept)
		t.Cleanup(func() {
			c.registry.Close()
			kept.Close()
		})
	}
	code, secret, err := s.one.registry.Create("/s/0")
	if err != nil {
		t.Fatal(err)
	}
	s.one.code = code
	s.two.code = code
	s.one.secret = secret
	s.presenter = s.one.join(classroom.Visitor{Secret: secret, Seen: 1})
	return s
}

// await takes messages until one is as it should be.
func await(t *testing.T, what string, m live.Mailbox, is func(heard) bool) heard {
	t.Helper()
	for end := time.After(30 * time.Second); ; {
		select {
		case b := <-m:
			head, packed, _ := strings.Cut(string(b), "\n")
			var h heard
			if err := json.Unmarshal([]byte(head), &h); err != nil {
				t.Fatal(err)
			}
			html, _ := io.ReadAll(inflate(packed))
			h.html = string(html)
			if is(h) {
				return h
			}
		case <-end:
			t.Fatalf("no message says that %s", what)
		}
	}
}

func shows(address string) func(heard) bool {
	return func(h heard) bool { return h.html == "page of "+address }
}

// Two servers that share a store serve one classroom: steps, votes and a handover reach the pages of both.
func TestTwoServers(t *testing.T) {
	s := inTwoServers(t)
	student := s.two.join(classroom.Visitor{Voter: "f", Seen: 1})
	await(t, "one follows elsewhere", s.presenter.Tallies, func(h heard) bool { return h.Room.Followers == 1 })
	s.presenter.Step(1, "/s/1")
	await(t, "the step is shown", s.presenter.Steps, func(h heard) bool { return h.Room.Own && h.Room.Revision == 2 })
	await(t, "the class is there", student.Steps, shows("/s/1"))
	student.Vote(2, 3)
	await(t, "one has voted", s.presenter.Tallies, func(h heard) bool { return len(h.Room.Votes) == 3 && h.Room.Votes[2] == 1 })

	// Another tab of the presenter, at the other server, has not seen the last step.
	older := s.two.join(classroom.Visitor{Secret: s.one.secret, Seen: 2})
	s.presenter.Step(2, "/s/2")
	older.Step(2, "/s/other")
	await(t, "the tab is brought forward", older.Steps, shows("/s/2"))
	await(t, "the class is there, too", student.Steps, shows("/s/2"))

	// The classroom is taken over at the other server.
	token, err := s.one.registry.Offer(s.one.code, s.one.secret)
	if err != nil {
		t.Fatal(err)
	}
	secret, err := s.two.registry.Take(s.two.code, token)
	if err != nil {
		t.Fatal(err)
	}
	await(t, "somebody else presents", s.presenter.Tallies, func(h heard) bool { return h.Room.Taken })
	if _, err := s.one.registry.Take(s.one.code, token); !errors.Is(err, classroom.ErrRefused) {
		t.Errorf("the classroom is taken over twice: %v", err)
	}
	next := s.one.join(classroom.Visitor{Secret: secret, Seen: 3})
	next.Step(3, "/s/3")
	await(t, "the new presenter leads", student.Steps, shows("/s/3"))
	if now, err := s.two.registry.Lookup(s.two.code); err != nil || now.Revision != 4 {
		t.Errorf("the classroom is %+v, %v, want revision 4", now, err)
	}
}

// A student who reconnects to another server is counted once and keeps their vote.
func TestStudentChangesServer(t *testing.T) {
	s := inTwoServers(t)
	here := s.one.join(classroom.Visitor{Voter: "f", Seen: 1})
	here.Vote(1, 2)
	one := func(h heard) bool {
		return h.Room.Followers == 1 && len(h.Room.Votes) == 2 && h.Room.Votes[1] == 1
	}
	await(t, "one has voted", s.presenter.Tallies, one)
	other := s.two.join(classroom.Visitor{Voter: "g", Seen: 1})
	await(t, "another one follows elsewhere", s.presenter.Tallies, func(h heard) bool { return h.Room.Followers == 2 })
	other.Leave()
	await(t, "the other one is gone", s.presenter.Tallies, one)
	there := s.two.join(classroom.Visitor{Voter: "f", Seen: 1})
	await(t, "the vote is known", there.Tallies, func(h heard) bool { return h.Room.Mine == 2 })
	s.two.join(classroom.Visitor{Voter: "h", Seen: 1})
	await(t, "two follow", s.presenter.Tallies, func(h heard) bool {
		if h.Room.Followers > 2 || len(h.Room.Votes) == 2 && h.Room.Votes[1] != 1 {
			t.Fatalf("one who is at two servers counts twice: %+v", h.Room)
		}
		return h.Room.Followers == 2
	})
}

// While the shared store is down, the presenter is told that nobody sees the step, and a reload still finds
// the classroom. Once the store is back, the step reaches the students.
func TestStoreAway(t *testing.T) {
	s := inTwoServers(t)
	student := s.two.join(classroom.Visitor{Seen: 1})
	s.nats.Stop()
	s.presenter.Step(1, "/s/1")
	await(t, "nobody sees the step", s.presenter.Steps, func(h heard) bool { return h.Room.Away && h.Room.Revision == 1 })
	if now, err := s.two.registry.Lookup(s.two.code); err != nil || now.Address != "/s/0" {
		t.Errorf("a reload gives %+v, %v, want the address /s/0", now, err)
	}
	s.nats.Again()
	for away := true; away; { // as the page does
		s.presenter.Step(1, "/s/1")
		away = await(t, "the step is answered", s.presenter.Steps, func(heard) bool { return true }).Room.Away
	}
	await(t, "the class has the step", student.Steps, shows("/s/1"))
}

func TestDismissalReachesOtherServers(t *testing.T) {
	s := inTwoServers(t)
	student := s.two.join(classroom.Visitor{Voter: "f", Seen: 1})
	await(t, "one follows elsewhere", s.presenter.Tallies, func(h heard) bool { return h.Room.Followers == 1 })
	s.presenter.Dismiss(true)
	await(t, "the class has ended", student.Dismissals, func(h heard) bool { return h.dismissal() == "true" })
	if now, err := s.two.registry.Lookup(s.two.code); err != nil || !now.Dismissed {
		t.Errorf("a reload gives %+v, %v, want a dismissed classroom", now, err)
	}
	s.presenter.Dismiss(false)
	await(t, "the class goes on", student.Dismissals, func(h heard) bool { return h.dismissal() == "false" })
}

func TestTabReachesOtherServers(t *testing.T) {
	s := inTwoServers(t)
	far := s.two.join(classroom.Visitor{Voter: "a", Seen: 1})
	for _, id := range []string{"log", "why"} {
		s.presenter.OpenTab(id)
		await(t, "the tab is "+id, far.Tabs, func(h heard) bool { return h.Room.Tab == id })
	}
}
