package room_test

import (
	"compress/flate"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"interleave/store"
	"interleave/web/internal/live"
	"interleave/web/internal/room"
)

// class is a server with a room whose presenter has a seat.
type class struct {
	t            *testing.T
	rooms        *room.Rooms
	code, secret string
	presenter    *room.Seat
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
		defer func() { c.rooms.Close() }()
		if c.code, c.secret, err = c.rooms.Create("/s/0"); err != nil {
			t.Fatal(err)
		}
		c.presenter = c.join(room.Visitor{Secret: c.secret, Seen: 1})
		f(t, c)
	})
}

// open starts a server, which shows every address but /s/wrong.
func (c *class) open(kept *store.Store) {
	c.rooms = room.New(kept, func(_, address string, presents bool) room.Page {
		if !presents {
			c.rendered.Add(1)
		}
		if address == "/s/wrong" {
			return room.Page{}
		}
		return room.Page{Address: address, URL: "/base" + address, HTML: []byte("page of " + address)}
	}, slog.New(slog.DiscardHandler))
}

func (c *class) join(v room.Visitor) *room.Seat {
	c.t.Helper()
	s, err := c.rooms.Join(c.code, v)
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

// heard is a message of a room.
type heard struct {
	URL  string
	Room struct {
		Tab                            string
		Revision, Followers, Mine, Was int
		Votes, Before                  []int
		Own, Away, Ended, Taken        bool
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

func wantStep(t *testing.T, s *room.Seat, revision int, address string) {
	t.Helper()
	want := heard{}
	if want.Room.Revision = revision; address == own {
		want.Room.Own = true
	} else if revision > 0 {
		want.URL, want.html = "/base"+address, "page of "+address
	}
	if got := hear(t, s.Steps); got.Room.Revision != revision || got.Room.Own != want.Room.Own || got.URL != want.URL || got.html != want.html {
		t.Errorf("the page hears %+v; want revision %d of %s", got, revision, address)
	}
}

// TestStepReachesFollowers: what the presenter steps to is rendered once and shown to all, the newest
// alone to who is slow, and at once to who comes late.
func TestStepReachesFollowers(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		var followers []*room.Seat
		for range 30 {
			followers = append(followers, c.join(room.Visitor{Seen: 1}))
		}
		c.presenter.Step(1, "/s/1")
		wantStep(t, followers[0], 2, "/s/1")
		c.presenter.Step(2, "/s/2")
		for _, f := range followers {
			wantStep(t, f, 3, "/s/2")
			wantStep(t, f, 0, "")
		}
		wantStep(t, c.join(room.Visitor{Seen: 1}), 3, "/s/2")
		wantStep(t, c.join(room.Visitor{Seen: 3}), 0, "")
		another, _, err := c.rooms.Create("/s/2")
		if err != nil {
			t.Fatal(err)
		}
		c.code = another
		wantStep(t, c.join(room.Visitor{}), 1, "/s/2")
		if n := c.rendered.Load(); n != 2 {
			t.Errorf("two steps, one of them in two rooms, were rendered %d times", n)
		}
	})
}

// TestOlderTab: a page that has not seen the newest step, presents no longer or asks for
// what is no page is brought forward, and nobody else hears of it.
func TestOlderTab(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		other, follower := c.join(room.Visitor{Secret: c.secret, Seen: 1}), c.join(room.Visitor{Secret: "guess", Seen: 1})
		c.presenter.Step(1, "/s/20")
		wantStep(t, c.presenter, 2, own)
		wantStep(t, other, 2, "/s/20")
		wantStep(t, follower, 2, "/s/20")
		other.Step(1, "/s/4")
		wantStep(t, other, 2, "/s/20")
		follower.Step(2, "/s/4")
		wantStep(t, follower, 2, "/s/20")
		c.presenter.Step(2, "/s/wrong")
		wantStep(t, c.presenter, 2, "/s/20")
		for _, s := range []*room.Seat{c.presenter, other, follower} {
			wantStep(t, s, 0, "")
		}
		other.Step(2, "/s/21")
		wantStep(t, c.presenter, 3, "/s/21")
	})
}

// TestVotes: a follower has one choice of the step shown, also after a reload, and only
// the presenter hears how many chose what.
func TestVotes(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		want := func(followers int, votes ...int) {
			t.Helper()
			got := c.tally().Room
			if got.Followers != followers || !slices.Equal(got.Votes, votes) {
				t.Fatalf("the presenter hears %+v; want %d followers, votes %v", got, followers, votes)
			}
		}
		a, b := c.join(room.Visitor{Voter: "a", Seen: 1}), c.join(room.Visitor{Voter: "b", Seen: 1})
		want(2)
		a.Vote(1, 3)
		b.Vote(1, 1)
		want(2, 1, 0, 1)
		a.Leave()
		a = c.join(room.Visitor{Voter: "a", Seen: 1})
		if got := hear(t, a.Tallies).Room.Mine; got != 3 {
			t.Errorf("after a reload the follower has chosen %d, not 3", got)
		}
		a.Vote(1, 1)
		want(2, 2)
		b.Vote(1, 0)
		want(2, 1)
		c.join(room.Visitor{Seen: 1}).Vote(1, 1) // without a cookie
		a.Vote(1, room.MaxChoices+1)
		a.Vote(1, -1)
		c.presenter.Vote(1, 1)
		want(3, 1)
		c.presenter.Step(1, "/s/1")
		a.Vote(1, 2) // for what is not shown any more
		want(3)
		if got := hear(t, b.Tallies); got.Room.Followers != 0 {
			t.Errorf("a follower hears %+v", got)
		}
	})
}

// TestVotesSurviveAnswer: the votes on a question stay while its answer is shown, and each follower hears
// of the own one after a reload. The next chapter begins without votes.
func TestVotesSurviveAnswer(t *testing.T) {
	const question, answer = "/s/x/walk/a", "/s/x/walk/a?answer=shown"
	inClass(t, func(t *testing.T, c *class) {
		want := func(revision int, before ...int) {
			t.Helper()
			if got := c.tally().Room; got.Revision != revision || !slices.Equal(got.Before, before) || len(got.Votes) > 0 {
				t.Errorf("the presenter hears %+v; want revision %d, votes before %v", got, revision, before)
			}
		}
		c.presenter.Step(1, question)
		a, b := c.join(room.Visitor{Voter: "a", Seen: 2}), c.join(room.Visitor{Voter: "b", Seen: 2})
		a.Vote(2, 2)
		b.Vote(2, 1)
		c.presenter.Step(2, answer)
		want(3, 1, 1)
		c.presenter.Step(3, question+"?answer=5653") // another way to show it
		want(4, 1, 1)
		a.Leave()
		a = c.join(room.Visitor{Voter: "a", Seen: 4})
		if got := hear(t, a.Tallies).Room; got.Was != 2 || got.Mine != 0 {
			t.Errorf("after a reload the follower hears %+v, not that it was 2", got)
		}
		late := c.join(room.Visitor{Voter: "late", Seen: 4})
		late.Recall(4, 1)
		a.Recall(4, 3) // the server knows better
		want(4, 2, 1)
		c.presenter.Step(4, question)
		if got := c.tally().Room; !slices.Equal(got.Votes, []int{2, 1}) || len(got.Before) > 0 {
			t.Errorf("back at the question the presenter hears %+v; want its votes [2 1]", got)
		}
		c.presenter.Step(5, "/s/x/walk/b?answer=shown")
		a.Recall(5, 0)
		want(6)
	})
}

// TestVotesAwaitTheTeacher leaves a question for other pages, on which the student votes too, and returns.
func TestVotesAwaitTheTeacher(t *testing.T) {
	const question = "/s/x/walk/a"
	var chapters []string
	for i := range room.MaxChapterBallots {
		chapters = append(chapters, question+strings.Repeat("b", i+1))
	}
	for name, trip := range map[string]struct {
		over      []string
		back      string
		mine, was int
	}{
		"strips":            {[]string{"/s/x?k=1&i=2"}, question, 2, 0},
		"its own steps":     {[]string{question + "?k=1"}, question, 2, 0},
		"by a shared link":  {nil, question + "?d=1234", 2, 0},
		"to the answer":     {chapters[:1], question + "?answer=shown", 0, 2},
		"many chapters":     {chapters[1:], question, 2, 0},
		"too many chapters": {chapters, question, 0, 0},
	} {
		inClass(t, func(t *testing.T, c *class) {
			student := c.join(room.Visitor{Voter: "a", Seen: 1})
			c.presenter.Step(1, question)
			student.Vote(2, 2)
			for i, address := range trip.over {
				c.presenter.Step(2+i, address)
				student.Vote(3+i, 1)
			}
			c.presenter.Step(2+len(trip.over), trip.back)
			if got := c.tally().Room; len(got.Votes) != trip.mine || len(got.Before) != trip.was {
				t.Errorf("%s: the teacher hears %+v", name, got)
			}
			if got := hear(t, student.Tallies).Room; got.Mine != trip.mine || got.Was != trip.was {
				t.Errorf("%s: the student hears %+v", name, got)
			}
		})
	}
}

// TestVotesOutlastOnlyTheirReveal opens a vote on a step, and ends it in three ways.
func TestVotesOutlastOnlyTheirReveal(t *testing.T) {
	const step = "/s/x?k=1"
	for next, want := range map[string]int{step: 1, "/s/x?k=2": 0, room.VoteOn("/s/x?k=2"): 0} {
		inClass(t, func(t *testing.T, c *class) {
			follower := c.join(room.Visitor{Voter: "a", Seen: 1})
			c.presenter.Step(1, room.VoteOn(step))
			follower.Vote(2, 1)
			c.presenter.Step(2, next)
			if got := c.tally().Room; len(got.Before) != want || len(got.Votes) > 0 {
				t.Errorf("at %s the teacher hears %+v", next, got)
			}
		})
	}
}

// TestTabsCountAsOneFollower: three pages of one browser are one follower.
func TestTabsCountAsOneFollower(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		for range 3 {
			c.join(room.Visitor{Voter: "a", Seen: 1}).Vote(1, 1)
		}
		c.join(room.Visitor{Voter: "b", Seen: 1}).Leave()
		if got := c.tally().Room; got.Followers != 1 || !slices.Equal(got.Votes, []int{1}) {
			t.Errorf("the presenter hears %+v; want 1 follower with 1 vote", got)
		}
	})
}

// TestHandover: a room is taken over once and soon, and the old secret ends.
func TestHandover(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		take := func(token string, want error) string {
			t.Helper()
			secret, err := c.rooms.Take(c.code, token)
			if !errors.Is(err, want) {
				t.Errorf("taking the room over gives %v, want %v", err, want)
			}
			return secret
		}
		offer := func() string {
			t.Helper()
			token, err := c.rooms.Offer(c.code, c.secret)
			if err != nil {
				t.Fatal(err)
			}
			return token
		}
		take("", room.ErrRefused)
		late := offer()
		time.Sleep(2 * time.Minute)
		take(late, room.ErrRefused)
		token := offer()
		secret := take(token, nil)
		take(token, room.ErrRefused)
		if !hear(t, c.presenter.Tallies).Room.Taken {
			t.Error("the presenter does not hear that somebody else presents")
		}
		if _, err := c.rooms.Offer(c.code, c.secret); !errors.Is(err, room.ErrRefused) {
			t.Errorf("the old secret still offers the room: %v", err)
		}
		c.presenter.Step(1, "/s/1")
		wantStep(t, c.presenter, 1, "/s/0")
		next := c.join(room.Visitor{Secret: secret, Seen: 1})
		next.Step(1, "/s/2")
		wantStep(t, c.presenter, 2, "/s/2")
	})
}

// TestRoomExpires: a room ends 12 hours after its last step, and whoever is in it hears so.
func TestRoomExpires(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		time.Sleep(11 * time.Hour)
		c.presenter.Step(1, "/s/1")
		wantStep(t, c.presenter, 2, own)
		time.Sleep(11 * time.Hour)
		if _, err := c.rooms.Lookup(c.code); err != nil {
			t.Fatalf("the room is over too soon: %v", err)
		}
		time.Sleep(time.Hour)
		synctest.Wait()
		if !hear(t, c.presenter.Steps).Room.Ended {
			t.Error("nobody hears that the room has ended")
		}
		c.presenter.Step(2, "/s/2")
		c.presenter.Leave()
		if _, err := c.rooms.Join(c.code, room.Visitor{}); !errors.Is(err, store.ErrRoomEnded) {
			t.Errorf("joining gives %v", err)
		}
	})
}

// TestEmptyRoomStops: a room that everybody has left has no goroutine after a while, is still there,
// and codes that are no room's have none at all.
func TestEmptyRoomStops(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		for _, code := range []string{"", "abc", "abcdefgi", "ABCDEFGH", "abcdefghj"} {
			if _, err := c.rooms.Join(code, room.Visitor{}); !errors.Is(err, room.ErrMalformed) {
				t.Errorf("joining %q gives %v", code, err)
			}
		}
		c.presenter.Step(1, "/s/1")
		for range 1000 {
			c.join(room.Visitor{Seen: 2}).Leave()
		}
		if _, err := c.rooms.Join("abcdefgh", room.Visitor{}); !errors.Is(err, store.ErrNoRoom) {
			t.Errorf("joining no room gives %v", err)
		}
		if n := c.rooms.Open(); n != 1 {
			t.Errorf("%d rooms have a goroutine, not 1", n)
		}
		c.presenter.Leave()
		time.Sleep(11 * time.Minute)
		synctest.Wait()
		if n := c.rooms.Open(); n != 0 {
			t.Errorf("%d rooms that nobody is in have a goroutine", n)
		}
		wantStep(t, c.join(room.Visitor{}), 2, "/s/1")
	})
}
