package classroom_test

import (
	"compress/flate"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"interleave/store"
	"interleave/web/internal/classroom"
	"interleave/web/internal/live"
)

// class is a server with a classroom whose presenter has a seat.
type class struct {
	t            *testing.T
	registry     *classroom.Registry
	code, secret string
	presenter    *classroom.Seat
	rendered     atomic.Int64
}

// inClass runs a test with the clock of a bubble.
func inClass(t *testing.T, f func(t *testing.T, c *class)) {
	kept, err := store.Open(t.TempDir(), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer kept.Close()
	synctest.Test(t, func(t *testing.T) {
		c := &class{t: t}
		c.open(kept)
		defer func() { c.registry.Close() }()
		if c.code, c.secret, err = c.registry.Create("/s/0"); err != nil {
			t.Fatal(err)
		}
		c.presenter = c.join(classroom.Visitor{Secret: c.secret, Seen: 1})
		f(t, c)
	})
}

// open starts a server, which shows every address but /s/wrong.
func (c *class) open(kept *store.Store) {
	c.registry = classroom.New(kept, func(_, address string, presents bool) classroom.Page {
		if !presents {
			c.rendered.Add(1)
		}
		if address == "/s/wrong" {
			return classroom.Page{}
		}
		return classroom.Page{Address: address, URL: "/base" + address, HTML: []byte("page of " + address)}
	}, slog.New(slog.DiscardHandler))
}

func (c *class) join(v classroom.Visitor) *classroom.Seat {
	c.t.Helper()
	s, err := c.registry.Join(c.code, v)
	if err != nil {
		c.t.Fatal(err)
	}
	return s
}

// tally waits until everybody is counted.
func (c *class) tally() heard {
	c.t.Helper()
	time.Sleep(time.Second)
	synctest.Wait()
	return hear(c.t, c.presenter.Tallies)
}

// heard is a message of a classroom.
type heard struct {
	URL  string
	Room struct {
		Tab                            string
		Revision, Followers, Mine, Was int
		Absent                         int
		Votes, Before                  []int
		Own, Away, Ended, Taken        bool
		Revealed, Lost                 bool
		Dismissed                      *bool
	}
	html string
}

// hear takes what is in a mailbox; its revision is 0 when there is nothing.
func hear(t *testing.T, m live.Mailbox) (h heard) {
	t.Helper()
	select {
	case b := <-m:
		head, packed, _ := strings.Cut(string(b), "\n")
		if err := json.Unmarshal([]byte(head), &h); err != nil {
			t.Fatal(err)
		}
		html, _ := io.ReadAll(inflate(packed)) // there may be none
		h.html = string(html)
	default:
	}
	return h
}

func inflate(packed string) io.Reader { return flate.NewReader(strings.NewReader(packed)) }

// own is where a page has gone itself.
const own = "its own"

func wantStep(t *testing.T, s *classroom.Seat, revision int, address string) {
	t.Helper()
	want := heard{}
	want.Room.Revision = revision
	if address == own {
		want.Room.Own = true
	} else if revision > 0 {
		want.URL = "/base" + address
		want.html = "page of " + address
	}
	got := hear(t, s.Steps)
	if got.Room.Revision != revision {
		t.Errorf("the page gets revision %d, want revision %d of %q", got.Room.Revision, revision, address)
	}
	if got.Room.Own != want.Room.Own {
		t.Errorf("the page is told that the step is its own: %v, want %v", got.Room.Own, want.Room.Own)
	}
	if got.URL != want.URL {
		t.Errorf("the page gets the URL %q, want %q", got.URL, want.URL)
	}
	if got.html != want.html {
		t.Errorf("the page gets the HTML %q, want %q", got.html, want.html)
	}
}

// Each step of the presenter is rendered once and sent to all students. A slow student gets only the newest
// step, and a student who joins late gets it immediately.
func TestStepReachesStudents(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		var students []*classroom.Seat
		for range 30 {
			students = append(students, c.join(classroom.Visitor{Seen: 1}))
		}
		c.presenter.Step(1, "/s/1")
		wantStep(t, students[0], 2, "/s/1")
		c.presenter.Step(2, "/s/2")
		for _, f := range students {
			wantStep(t, f, 3, "/s/2")
			wantStep(t, f, 0, "")
		}
		wantStep(t, c.join(classroom.Visitor{Seen: 1}), 3, "/s/2")
		wantStep(t, c.join(classroom.Visitor{Seen: 3}), 0, "")
		another, _, err := c.registry.Create("/s/2")
		if err != nil {
			t.Fatal(err)
		}
		c.code = another
		wantStep(t, c.join(classroom.Visitor{}), 1, "/s/2")
		if n := c.rendered.Load(); n != 2 {
			t.Errorf("two steps, one of them in two classrooms, were rendered %d times, want 2", n)
		}
	})
}

// A step is refused if its page has missed the newest step, is not the presenter's, or asks for an invalid
// address. That page is sent the current step, and no other page is told.
func TestOlderTab(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		other := c.join(classroom.Visitor{Secret: c.secret, Seen: 1})
		student := c.join(classroom.Visitor{Secret: "guess", Seen: 1})
		c.presenter.Step(1, "/s/20")
		wantStep(t, c.presenter, 2, own)
		wantStep(t, other, 2, "/s/20")
		wantStep(t, student, 2, "/s/20")
		other.Step(1, "/s/4")
		wantStep(t, other, 2, "/s/20")
		student.Step(2, "/s/4")
		wantStep(t, student, 2, "/s/20")
		c.presenter.Step(2, "/s/wrong")
		wantStep(t, c.presenter, 2, "/s/20")
		for _, s := range []*classroom.Seat{c.presenter, other, student} {
			wantStep(t, s, 0, "")
		}
		other.Step(2, "/s/21")
		wantStep(t, c.presenter, 3, "/s/21")
	})
}

// A token for taking over a classroom works only once, and expires within two minutes. After the handover, the old
// presenter's secret no longer works.
func TestHandover(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		take := func(token string, want error) string {
			t.Helper()
			secret, err := c.registry.Take(c.code, token)
			if !errors.Is(err, want) {
				t.Errorf("taking the classroom over gives %v, want %v", err, want)
			}
			return secret
		}
		offer := func() string {
			t.Helper()
			token, err := c.registry.Offer(c.code, c.secret)
			if err != nil {
				t.Fatal(err)
			}
			return token
		}
		take("", classroom.ErrRefused)
		late := offer()
		time.Sleep(2 * time.Minute)
		take(late, classroom.ErrRefused)
		token := offer()
		secret := take(token, nil)
		take(token, classroom.ErrRefused)
		if !hear(t, c.presenter.Tallies).Room.Taken {
			t.Error("the presenter does not hear that somebody else presents")
		}
		if _, err := c.registry.Offer(c.code, c.secret); !errors.Is(err, classroom.ErrRefused) {
			t.Errorf("the old secret still offers the classroom: %v", err)
		}
		c.presenter.Step(1, "/s/1")
		wantStep(t, c.presenter, 1, "/s/0")
		next := c.join(classroom.Visitor{Secret: secret, Seen: 1})
		next.Step(1, "/s/2")
		wantStep(t, c.presenter, 2, "/s/2")
	})
}

// A classroom ends 12 hours after its last step, and tells the pages that are still in it.
func TestClassroomExpires(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		time.Sleep(11 * time.Hour)
		c.presenter.Step(1, "/s/1")
		wantStep(t, c.presenter, 2, own)
		time.Sleep(11 * time.Hour)
		if _, err := c.registry.Lookup(c.code); err != nil {
			t.Fatalf("the classroom is over too soon: %v", err)
		}
		time.Sleep(time.Hour)
		synctest.Wait()
		if !hear(t, c.presenter.Steps).Room.Ended {
			t.Error("nobody hears that the classroom has ended")
		}
		c.presenter.Step(2, "/s/2")
		c.presenter.Leave()
		if _, err := c.registry.Join(c.code, classroom.Visitor{}); !errors.Is(err, store.ErrClassroomEnded) {
			t.Errorf("joining gives %v", err)
		}
	})
}

// A classroom's goroutine stops a while after everybody has left, but the class can still be joined. Trying to join
// with a malformed or unknown code starts no goroutine.
func TestEmptyClassroomStops(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		for _, code := range []string{"", "abc", "abcdefgi", "ABCDEFGH", "abcdefghj"} {
			if _, err := c.registry.Join(code, classroom.Visitor{}); !errors.Is(err, classroom.ErrMalformed) {
				t.Errorf("joining %q gives %v, want %v", code, err, classroom.ErrMalformed)
			}
		}
		c.presenter.Step(1, "/s/1")
		for range 1000 {
			c.join(classroom.Visitor{Seen: 2}).Leave()
		}
		if _, err := c.registry.Join("abcdefgh", classroom.Visitor{}); !errors.Is(err, store.ErrNoClassroom) {
			t.Errorf("joining no classroom gives %v", err)
		}
		if n := c.registry.Open(); n != 1 {
			t.Errorf("%d classrooms have a goroutine, not 1", n)
		}
		c.presenter.Leave()
		time.Sleep(11 * time.Minute)
		synctest.Wait()
		if n := c.registry.Open(); n != 0 {
			t.Errorf("%d classrooms that nobody is in have a goroutine, want none", n)
		}
		wantStep(t, c.join(classroom.Visitor{}), 2, "/s/1")
	})
}
