package room

import (
	"time"

	"interleave/web/internal/live"
)

// Visitor is who comes into a room.
type Visitor struct {
	Host   string // and port, at which others reach the server, as far as a presenter's page knows
	Secret string // of a presenter; empty, or another one: a follower
	Voter  string // tells a follower from others; empty: without a vote
	Seen   int    // revision that the page shows

	RemoteAddr string // as in its request
}

// Seat is a page in a room. Whoever has it sends what is in its mailboxes.
type Seat struct {
	Steps   live.Mailbox // what is shown
	Tallies live.Mailbox // for the presenter, who is there and what was chosen

	room    *room
	visitor Visitor
	name    string // of the follower, among those of all servers
}

// Join takes a seat until Leave. If the page shows another revision, it gets the current step at
// once. The errors are those of Lookup.
func (rs *Rooms) Join(text string, who Visitor) (*Seat, error) {
	s := &Seat{Steps: live.NewMailbox(), Tallies: live.NewMailbox(), visitor: who, name: voterName(who.Voter)}
	err := rs.withRoom(text, func(r *room) error {
		s.room = r
		r.seats[s] = secretMatches(r.current.Secret, who.Secret)
		rs.seats.Add(1)
		if who.Seen != r.current.Revision {
			s.Steps.Put(r.stepMessage(r.seats[s]))
		}
		if mine, was := r.votesOf(s); !r.seats[s] && mine+was > 0 {
			s.Tallies.Put(encodeRoomMessage(roomHeader{Revision: r.current.Revision, Mine: mine, Was: was}, Page{}))
		}
		r.scheduleCount()
		return nil
	})
	return s, err
}

// Leave gives the seat up.
func (s *Seat) Leave() {
	r := s.room
	r.rooms.seats.Add(-1)
	r.runInRoom(func() {
		delete(r.seats, s)
		r.lastUsed = time.Now()
		r.scheduleCount()
	})
}

// Step shows everybody an address. seen is the revision that the page had: when the room
// has gone on since, the page is brought forward and nobody else sees anything. So is one
// that does not present, and one whose address has no page.
func (s *Seat) Step(seen int, address string) {
	r := s.room
	r.runInRoom(func() {
		if r.seats[s] && seen == r.current.Revision {
			if p := r.rooms.cachedPage(s.visitor.Host, address, false); p.HTML != nil {
				r.advanceTo(s, p.Address)
				return
			}
		}
		s.Steps.Put(r.stepMessage(r.seats[s]))
	})
}

// Vote chooses one of what the page of a revision offers, by its place from 1; 0 takes the
// choice back. A follower has one choice, whatever was chosen before.
func (s *Seat) Vote(seen, place int) {
	s.room.runInRoom(func() { s.recordVote(s.room.votes, seen, place) })
}

// Recall says which place a follower chose for the question whose answer is shown. A server
// that was started again does not know.
func (s *Seat) Recall(seen, place int) {
	s.room.runInRoom(func() {
		if _, known := s.room.previousVotes[s.name]; !known && place > 0 && mayFollowVote(s.room.current.Address) {
			s.recordVote(s.room.previousVotes, seen, place)
		}
	})
}

func (s *Seat) recordVote(votes ballot, seen, place int) {
	r := s.room
	_, again := votes[s.name]
	if r.seats[s] || s.visitor.Voter == "" || seen != r.current.Revision || place < 0 || place > MaxChoices || !again && len(votes) >= maxVoters {
		return
	}
	votes[s.name] = place
	r.scheduleCount()
}
